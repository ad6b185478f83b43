"""The journal's bucket and Prometheus, with each way to sign in."""

import datetime
import json
import os
import re
import subprocess
import sys
import time

import bcrypt
import boto3
import botocore.auth
import botocore.awsrequest
import botocore.config
import botocore.credentials
from stage import INTERLOCK, fetch, free_address, wait

KEY, SECRET, REGION = "interlock", "the-long-secret", "eu-west-1"
KEYS = {"AWS_ACCESS_KEY_ID": KEY, "AWS_SECRET_ACCESS_KEY": SECRET}
CHECK = [{"name": "one", "prometheus": {"query": "vector(1)"}, "max": "2", "for": "1s"}]
os.environ["AWS_EC2_METADATA_DISABLED"] = "true"


def client(service, url):
    return boto3.client(
        service,
        endpoint_url=url,
        aws_access_key_id=KEY,
        aws_secret_access_key=SECRET,
        region_name=REGION,
        config=botocore.config.Config(proxies={}),
    )


def minio(stage):
    """Its bucket is locked, and it refuses signatures for other regions."""
    address = free_address()
    stage.start(
        "minio",
        "minio",
        "server",
        "--address",
        address,
        str(stage.folder / "minio"),
        MINIO_ROOT_USER=KEY,
        MINIO_ROOT_PASSWORD=SECRET,
        MINIO_SITE_REGION=REGION,
        MINIO_BROWSER="off",
        MINIO_UPDATE="off",
    )
    url = f"http://{address}"
    wait("MinIO", lambda: fetch(f"{url}/minio/health/cluster")[0] == 200)
    s3 = client("s3", url)
    s3.create_bucket(
        Bucket="audit", ObjectLockEnabledForBucket=True, CreateBucketConfiguration={"LocationConstraint": REGION}
    )
    rule = {"DefaultRetention": {"Mode": "GOVERNANCE", "Days": 1}}
    s3.put_object_lock_configuration(
        Bucket="audit", ObjectLockConfiguration={"ObjectLockEnabled": "Enabled", "Rule": rule}
    )
    return url


def journal(stage, *options, **variables):
    key = str(stage.folder / "key")
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    return stage.controller(
        "--journal",
        str(stage.folder / "journal"),
        "--journal-key",
        key,
        "--journal-bucket",
        "s3://audit/a b",
        *options,
        AWS_REGION=REGION,
        **variables,
    )


def stop(controller):
    """A controller copies its last lines when it stops."""
    controller.terminate()
    controller.wait(60)


def stored(url):
    s3 = client("s3", url)
    names = [entry["Key"] for entry in s3.list_objects_v2(Bucket="audit").get("Contents", [])]
    return {name: s3.get_object(Bucket="audit", Key=name)["Body"].read() for name in names}


def verify(stage, objects):
    assert objects, stage.log()[-2000:]
    for name, content in objects.items():
        path = stage.folder / "copy" / name.removeprefix("a b/")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
    result = subprocess.run(
        [INTERLOCK, "journal", "verify", stage.folder / "copy", "--key", stage.folder / "key.pub"],
        capture_output=True,
        text=True,
        check=False,
        env={**os.environ, "KUBECONFIG": os.devnull},
    )
    assert result.returncode == 0, result.stdout + result.stderr


def is_signed(request, body, service):
    """Whether Amazon's own library finds the same signature."""
    names, signature = re.search(r"SignedHeaders=(\S+), Signature=(\w+)", request.headers["Authorization"]).groups()
    again = botocore.awsrequest.AWSRequest(
        request.command,
        f"http://{request.headers['Host']}{request.path}",
        data=body,
        headers={name: request.headers[name] for name in names.split(";")},
    )
    again.context["timestamp"] = request.headers["X-Amz-Date"]
    kind = botocore.auth.S3SigV4Auth if service == "s3" else botocore.auth.SigV4Auth
    signer = kind(botocore.credentials.Credentials(KEY, SECRET), service, REGION)
    signer.headers_to_sign = lambda _: again.headers
    return signer.signature(signer.string_to_sign(again, signer.canonical_request(again)), again) == signature


def minio_with_keys(stage):
    url = minio(stage)
    stop(journal(stage, "--journal-endpoint", url, **KEYS))
    verify(stage, stored(url))
    stage.keeps_secret(SECRET)


def minio_with_container_credentials(stage):
    """Each pair of keys is said to last ten seconds, so the copy after a minute and the last copy need their own."""
    url, asked, sessions = minio(stage), [], []

    def agent(request, _):
        asked.append(request.headers["Authorization"])
        keys = client("sts", url).assume_role(RoleArn="arn:minio:iam:::role/interlock", RoleSessionName="check")[
            "Credentials"
        ]
        sessions.append(keys["SessionToken"])
        end = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=10)
        return 200, json.dumps({**keys, "Token": keys.pop("SessionToken"), "Expiration": end.isoformat()}).encode()

    controller = journal(
        stage,
        AWS_ENDPOINT_URL_S3=url,
        AWS_CONTAINER_CREDENTIALS_FULL_URI=stage.serve(agent) + "/v1/credentials",
        AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=stage.file("token", "first-token\n"),
    )
    first = wait("the first copy", lambda: stored(url))
    stage.file("token", "second-token\n")
    time.sleep(6)
    stop(controller)
    assert (asked[0], asked[-1]) == ("first-token", "second-token") and len(stored(url)) > len(first), asked
    verify(stage, stored(url))
    stage.keeps_secret(*asked, *sessions)


def moto_with_web_identity(stage):
    address = free_address()
    stage.start("moto", sys.executable, "-m", "moto.server", "-H", "127.0.0.1", "-p", address.split(":")[1])
    url = f"http://{address}"
    wait("moto", lambda: fetch(f"{url}/moto-api/")[0] == 200)
    client("s3", url).create_bucket(Bucket="audit", CreateBucketConfiguration={"LocationConstraint": REGION})
    trust = {"Effect": "Allow", "Principal": {"Federated": "cluster"}, "Action": "sts:AssumeRoleWithWebIdentity"}
    role = client("iam", url).create_role(
        RoleName="journal", AssumeRolePolicyDocument=json.dumps({"Version": "2012-10-17", "Statement": [trust]})
    )["Role"]["Arn"]
    may = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:PutObject", "Resource": "*"}]}
    client("iam", url).put_role_policy(RoleName="journal", PolicyName="put", PolicyDocument=json.dumps(may))

    def check_signatures(after):
        assert fetch(f"{url}/moto-api/reset-auth", after.encode(), {"Content-Type": "text/plain"})[0] == 200

    # moto wants a signature even for the exchange of the token, which has none.
    check_signatures(after="1")
    stop(
        journal(
            stage,
            AWS_ENDPOINT_URL=url,
            AWS_ROLE_ARN=role,
            AWS_WEB_IDENTITY_TOKEN_FILE=stage.file("token", "a.web.token"),
        )
    )
    check_signatures(after="inf")
    verify(stage, stored(url))
    stage.keeps_secret("a.web.token")


def endpoint_with_path_and_no_checksums(stage):
    objects = {}

    def server(request, body):
        if "x-amz-sdk-checksum-algorithm" in request.headers:
            return 501, b"<Error><Code>NotImplemented</Code></Error>"
        if not is_signed(request, body, "s3"):
            return 403, b"<Error><Code>SignatureDoesNotMatch</Code></Error>"
        objects[request.path.removeprefix("/storage/v1/s3/audit/a%20b/")] = body
        return 200, b""

    stop(journal(stage, "--journal-endpoint", stage.serve(server) + "/storage/v1/s3", **KEYS))
    verify(stage, objects)


def prometheus(stage, password=None):
    address = free_address()
    users = (
        {"basic_auth_users": {"reader": bcrypt.hashpw(password.encode(), bcrypt.gensalt(4)).decode()}}
        if password
        else {}
    )
    stage.start(
        "prometheus",
        "prometheus",
        "--config.file",
        stage.file("prometheus.yml", "{}"),
        "--web.listen-address",
        address,
        "--web.config.file",
        stage.file("web.yml", json.dumps(users)),
        "--storage.tsdb.path",
        str(stage.folder / "data"),
    )
    wait("Prometheus", lambda: "ready to receive" in stage.log("prometheus"))
    return f"http://{address}"


def succeeds(stage):
    wait("the check", lambda: stage.status("AgentTask", "checked").get("phase") == "Succeeded")


def prometheus_with_password(stage):
    url = prometheus(stage, password="right päss:word")
    stage.controller(
        "--prometheus-url",
        url,
        "--prometheus-user",
        "reader",
        "--prometheus-password-file",
        stage.file("password", "wrong-word\n"),
    )
    stage.task("checked", verify=CHECK)
    wait("the refusal", lambda: "check the user and the file" in json.dumps(stage.status("AgentTask", "checked")))
    stage.keeps_secret("wrong-word")
    stage.file("password", "right päss:word\n")
    succeeds(stage)
    stage.keeps_secret("ss:word")


def prometheus_with_signature_tenant_and_hint(stage):
    """A gateway asks for what Amazon and Mimir ask for, and adds the hint as Thanos does."""
    url = prometheus(stage)

    def gateway(request, body):
        if not is_signed(request, body, "aps") or request.headers["X-Scope-OrgID"] != "a|b":
            return 403, b"{}"
        status, answer = fetch(url + request.path.removeprefix("/workspaces/ws%201"), body)
        return status, json.dumps(
            {**json.loads(answer), "warnings": ["PromQL info: metric might not be a counter"]}
        ).encode()

    file = stage.file("credentials", f"[default]\naws_access_key_id = {KEY}\naws_secret_access_key = {SECRET}\n")
    stage.controller(
        "--prometheus-url",
        stage.serve(gateway) + "/workspaces/ws%201",
        "--prometheus-sigv4",
        "--prometheus-header",
        "X-Scope-OrgID=a|b",
        AWS_REGION=REGION,
        AWS_SHARED_CREDENTIALS_FILE=file,
    )
    stage.task("checked", verify=CHECK)
    succeeds(stage)
    stage.keeps_secret(SECRET)
