# Thin: every target is one command that can be run by hand. CI runs the same ones (.ci/run).
SHELL := /bin/bash
.DEFAULT_GOAL := help
VERSION = $(shell Scripts/release/version)

help: ## Show what there is
	@awk -F ':.*## ' '/^[a-z-]+:.*## /{printf "  make %-14s %s\n", $$1, $$2}' Makefile

demo: bootstrap ## Build, and see Interlock do its whole job on an embedded API server (some minutes the first time)
	@Scripts/build --run demo $(ARGS)

build: bootstrap ## Build the program: .build/debug/interlock
	@Scripts/build --product interlock

test: bootstrap-tests ## Run the unit, property and scenario tests; or those of one module: make test T=GateTests
	@Scripts/test $(if $(T),--targets $(T)) $(ARGS)

test-all: bootstrap-tests ## Also run the suites that mostly wait: leader election, faults, the manual, the contract suite
	@Scripts/test --all

test-release: bootstrap-tests ## Run the demo and the contract suite's story on the release build
	@Scripts/suites/release-build

contract: bootstrap-tests ## Run the contract suite on Kubernetes' own API server: make contract KUBERNETES_VERSION=1.30.3
	@Scripts/suites/contract $(ARGS)

stories: bootstrap-tests ## Run seeded stories of leases and grants on Kubernetes (Scripts/suites/stories --help)
	@Scripts/suites/stories $(ARGS)

e2e: bootstrap-tests ## Install the chart and the image on a node, and run the story in pods (Scripts/suites/e2e --help)
	@Scripts/suites/e2e

tsan: bootstrap ## Run the tests of what holds threads, locks and sockets under the thread sanitizer
	Scripts/suites/tsan

verify: ## Check formats, linters, house rules, links, the version, workflows and the module graph; builds nothing
	@Scripts/bootstrap --verify
	@Scripts/verify

lint: bootstrap ## Check the format of every Swift file
	swift format lint --strict --parallel --recursive --configuration .swift-format Package.swift Sources Tests Benchmarks

format: bootstrap ## Format every Swift file
	swift format --in-place --parallel --recursive --configuration .swift-format Package.swift Sources Tests Benchmarks

generate: bootstrap ## Write the generated files anew
	Scripts/generate/from-code

bench: bootstrap ## Measure the parts, and the controller on Kubernetes: make bench ARGS='--only flood --program FILE'
	swift build --disable-default-traits --configuration release --product interlock
	swift run --disable-default-traits --configuration release interlock-bench $(ARGS)

bench-peer: bootstrap ## Measure beside a controller on client-go, on one real API server (KUBE_TEST_API and PEER)
	Scripts/bench/peer $(ARGS)

bench-writes: bootstrap-tests ## Measure an agent's write against a person's, with the controller in pods
	swift build --disable-default-traits --configuration release --product interlock
	INTERLOCK=.build/release/interlock Scripts/suites/e2e --benchmark

bench-leases: bootstrap-tests ## Measure the cost of an agent's write beside 300 leases, and 20 agents at once
	swift build --disable-default-traits --configuration release --product interlock
	. Scripts/lib/tools.bash && install_tools kubectl && python3 Benchmarks/leases.py .build/release/interlock

bench-releases: bootstrap-tests ## Measure the verdict on small and large Helm releases
	swift build --disable-default-traits --configuration release --product interlock
	. Scripts/lib/tools.bash && install_tools kubectl helm && python3 -B Benchmarks/releases.py .build/release/interlock

soak: bootstrap ## Run Tests/System/Faults with many seeds: make soak SEEDS=1000, or ARGS='--seeds 50 --from 200 --rate 400'
	Scripts/suites/soak $(ARGS)

fuzz: bootstrap ## Give the readers and evaluators inputs that nobody would write: make fuzz ARGS='--target cel --inputs 1000000'
	Scripts/suites/fuzz $(ARGS)

package: ## Build the packages in dist/: Debian package, tarball, image, bill of materials, install.yaml, Helm chart, krew manifest
	@Scripts/bootstrap --packages
	@Scripts/release/package $(ARGS)

image: ## Build the container image with docker or podman (ENGINE=…)
	$(or $(ENGINE),$(shell command -v docker || command -v podman || echo docker)) build --tag interlock:$(VERSION) \
		--label org.opencontainers.image.version=$(VERSION) .

bootstrap-tests:
	@Scripts/bootstrap --tests

bootstrap: ## Install the system packages that are missing (apt or dnf)
	@Scripts/bootstrap

clean: ## Remove everything that was built
	rm -rf .build

.PHONY: help demo build test test-all test-release contract stories e2e tsan verify lint format generate bench bench-peer bench-writes bench-leases bench-releases soak fuzz package image bootstrap bootstrap-tests clean
