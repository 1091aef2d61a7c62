"""Fills the server of ./dev bench fleet through its API. VT_SERVER, VT_CA_FILE and VT_TOKEN select the server.

fill.py tokens COUNT DIRECTORY   a directory with an enrollment token for each node
fill.py apps COUNT IMAGE         deployed apps with an HTTP route and no instances
fill.py instances COUNT          ten instances for each app, and the rest for the first
fill.py sites COUNT              50 sites per host
"""
import http.client
import json
import os
import ssl
import sys
import time
import uuid
from collections.abc import Callable
from pathlib import Path
from typing import Any

MANIFEST = """
schema_version = "v1"
[processes.web]
resources = {{ memory = "256Mi", cpu = 0.5 }}
scaling = {{ min = 0, max = 1000 }}
ports = [{{ name = "http", internal = 8080 }}]
health = {{ port = "http" }}
[[routes]]
kind = "http"
hostname = "{name}.home.arpa"
process = "web"
port = "http"
"""

context = ssl.create_default_context(cafile=os.environ["VT_CA_FILE"])


def call(method: str, path: str, body: object = None) -> Any:
    connection = http.client.HTTPSConnection(os.environ["VT_SERVER"].removeprefix("https://"), context=context, timeout=120)
    headers = {"authorization": "Bearer " + os.environ["VT_TOKEN"], "content-type": "application/json", "idempotency-key": str(uuid.uuid4())}
    connection.request(method, path, None if body is None else json.dumps(body), headers)
    response = connection.getresponse()
    answer = json.load(response)
    connection.close()
    if response.status >= 300:
        sys.exit(f"{method} {path}: {answer}")
    return answer


def create(path: str, **body: object) -> str:
    return str(call("POST", path, body)["resource"]["id"])


def await_until(failure: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 600
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"{failure} after 10 minutes")
        time.sleep(1)


def await_operations() -> None:
    await_until("operations are still running", lambda: not call("GET", "/v1/running-operations")["items"])


def tokens(count: int, directory: Path) -> None:
    for n in range(1, count + 1):
        node = directory / f"node-{n:03}"
        node.mkdir(mode=0o700, parents=True)
        (node / "token").write_text(call("POST", "/v1/enrollment-tokens", {"kind": "node"})["secret"])


def apps(org: str, count: int, image: str) -> None:
    project = create(f"{org}/projects", name="bench")
    for n in range(1, count + 1):
        name = f"app-{n:03}"
        app = create(f"{org}/apps", project_id=project, name=name)
        env = f"{org}/envs/" + create(f"{org}/apps/{app}/envs", name="prod")
        call("POST", f"{env}/secrets/confirm-none", {})
        manifest = MANIFEST.format(name=name)
        create(f"{env}/deploys", release_id=create(f"{org}/apps/{app}/releases", image_ref=image, manifest=manifest))
        if n % 25 == 0:
            await_operations()
    await_operations()


def instances(org: str, count: int) -> None:
    envs: list[Any] = []
    query = "limit=200"
    while query:
        page = call("GET", f"{org}/envs?{query}")
        envs += page["items"]
        query = page["next_cursor"] and "limit=200&cursor=" + page["next_cursor"]
    for env in reversed(envs):
        desired = count - 10 * (len(envs) - 1) if env is envs[0] else 10
        call("PATCH", f"{org}/envs/{env['id']}/scale", {"scales": [{"process_type": "web", "desired": desired}]})
    await_until("instances are missing", lambda: all(item["target"]["kind"] != "env" for item in call("GET", "/v1/problems")["items"]))


def sites(org: str, count: int) -> None:
    call("PATCH", f"{org}/site-settings", {"preview_domain": "preview.test"})
    for n in range(count):
        if n % 50 == 0:
            host = create(f"{org}/site-hosts", name=f"host-{n // 50 + 1}", address=f"127.0.0.{n // 50 + 1}")
            call("POST", f"{org}/site-hosts/{host}/provision", {})
            await_operations()
        call("POST", f"{org}/sites", {"name": f"site-{n + 1:03}", "host_id": host})
    await_operations()


def main(kind: str, count: str, argument: str = "") -> None:
    org = "/v1/orgs/" + call("GET", "/v1/orgs")["items"][0]["id"]
    if kind == "tokens":
        tokens(int(count), Path(argument))
    elif kind == "apps":
        apps(org, int(count), argument)
    elif kind == "instances":
        instances(org, int(count))
    else:
        sites(org, int(count))


if __name__ == "__main__":
    main(*sys.argv[1:])
