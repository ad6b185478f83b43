# syntax=docker/dockerfile:1
# The image: `make image` builds it with a container engine, and `make package` without one. Both take its files from
# packaging/contents.bash, and its settings from the last stage here.
FROM swift:6.3.1-bookworm AS build
RUN apt-get update -q \
    && apt-get install -q -y --no-install-recommends \
        ca-certificates libcurl4-openssl-dev libssl-dev libyaml-dev pkg-config tzdata zlib1g-dev \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /src
COPY Package.swift LICENSE ./
COPY packaging packaging
COPY manifests manifests
COPY examples examples
COPY Sources Sources
# Not built here, but the package cannot be read without a folder that it names.
COPY Benchmarks Benchmarks
COPY Tests Tests
RUN --mount=type=cache,target=/src/.build \
    swift build --configuration release --product interlock --static-swift-stdlib --disable-default-traits -debug-info-format none \
    && packaging/image-files .build/release/interlock /image

FROM scratch
COPY --from=build /image/runtime /
COPY --from=build /image/program /
LABEL org.opencontainers.image.title=interlock org.opencontainers.image.licenses=Apache-2.0
ENV PATH=/usr/bin
WORKDIR /
USER 65532:65532
EXPOSE 8080/tcp
ENTRYPOINT ["/usr/bin/interlock"]
CMD ["controller", "--listen", "[::]:8080"]
