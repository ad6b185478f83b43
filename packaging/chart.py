"""Writes the Helm chart: packaging/chart, and templates that are made from manifests/ and examples/kueue/.

chart.py FOLDER VERSION     writes the chart
"""

import pathlib
import re
import shutil
import sys
import textwrap

ROOT = pathlib.Path(__file__).resolve().parent.parent
CHART = ROOT / "packaging/chart"
MANIFESTS = ROOT / "manifests"
NAMESPACE = "{{ .Release.Namespace }}"
PREPARE = '{{- include "interlock.prepare" . }}\n'


class Changed(Exception):
    """A manifest has no longer the lines that a template needs."""


def replace(text, old, new):
    if text.count(old) != 1:
        raise Changed(f"a manifest contains {old!r} {text.count(old)} times, not once; correct packaging/chart.py")
    return text.replace(old, new)


def block(text, key, indent):
    """The lines of a key with everything inside it."""
    pad = " " * indent
    found = re.findall(rf"^{pad}{key}:\n(?:(?:{pad}#.*\n)*{pad}[ -].*\n)+", text, re.M)
    if len(found) != 1:
        raise Changed(f"a manifest has {len(found)} blocks {key}, not one; correct packaging/chart.py")
    return found[0]


def with_value(text, key, indent, value=None):
    """A value of the chart replaces the whole block, and so does what another tool set."""
    lines = block(text, key, indent)
    head, rest = lines.split("\n", 1)
    value = value or f".Values.{key}"
    pad = " " * indent
    return replace(
        text, lines,
        f"{head}\n{pad}{{{{- with {value} }}}}\n{pad}{{{{- toYaml . | nindent {indent + 2} }}}}\n"
        f"{pad}{{{{- else }}}}\n{rest}{pad}{{{{- end }}}}\n")


def optional(key, value, indent):
    """A key that the manifests do not have."""
    pad = " " * indent
    return (
        f"{pad}{{{{- with {value} }}}}\n{pad}{key}:\n{pad}  {{{{- toYaml . | nindent {indent + 2} }}}}\n"
        f"{pad}{{{{- end }}}}\n")


def placed(text):
    """The objects are in the namespace of the release, and know its service account and its admission settings."""
    if "{{" in text:
        raise Changed("a manifest contains {{, which is Helm's")
    text = re.sub(
        r'^(  - name: (\w+)\n    expression:) "\[\]"$', r"\1 {{ .Values.\2 | default list | toRawJson | toRawJson }}", text, flags=re.M)
    return text.replace("interlock-system", NAMESPACE).replace(
        "request.userInfo.?groups.orValue([]).exists(g, g in ['ai-agents'])", '{{ include "interlock.isAgent" . }}')


def only_if(condition, text):
    return f"{{{{- if {condition} }}}}\n" + text.rstrip("\n") + "\n{{- end }}\n"


def with_more(text: str, key: str, indent: int, definition: str, argument: str = ".") -> str:
    """A definition of the chart adds items to a list."""
    lines = block(text, key, indent)
    pad = " " * indent
    return replace(
        text, lines,
        f'{lines}{pad}{{{{- with include "{definition}" {argument} | fromYamlArray }}}}\n'
        f"{pad}{{{{- toYaml . | nindent {indent} }}}}\n{pad}{{{{- end }}}}\n")


def with_image(text, account):
    """The pod of a service account runs the image of the values."""
    image = re.search(r"        image: \S+\n", text)
    if not image:
        raise Changed("a Deployment has no image")
    text = replace(
        text, image.group(),
        '        image: {{ include "interlock.image" . }}\n        imagePullPolicy: {{ .Values.image.pullPolicy }}\n')
    return after(
        text, f"      serviceAccountName: {account}\n",
        optional("imagePullSecrets", 'include "interlock.pullSecrets" . | fromYamlArray', 6))


def after(text, line, more):
    return replace(text, line, line + more)


def before(text, line, more):
    return replace(text, line, more + line)


def deployment(text):
    text = with_image(placed(text), "interlock")
    text = before(
        text, "spec:\n  replicas: 2\n",
        '  {{- with include "interlock.valueArgs" . | fromYamlArray }}\n'
        "  annotations:\n    interlock.dev/chart-args: {{ toJson . | quote }}\n  {{- end }}\n")
    text = replace(text, "  replicas: 2\n", '  replicas: {{ include "interlock.replicas" . }}\n')
    return '{{- $kept := include "interlock.kept" . | fromYaml }}\n' + container(pod(text))


def pod(text):
    start = "    spec:\n      serviceAccountName: interlock\n"
    text = before(
        text, start,
        '        {{- with include "interlock.podLabels" . }}\n        {{ . }}\n        {{- end }}\n'
        + optional("annotations", ".Values.podAnnotations", 6))
    text = after(
        text, start,
        optional("nodeSelector", ".Values.nodeSelector", 6)
        + "      {{- if .Values.hostNetwork }}\n      hostNetwork: true\n"
        + "      dnsPolicy: ClusterFirstWithHostNet\n      {{- end }}\n"
        + "      {{- with .Values.priorityClassName }}\n      priorityClassName: {{ . }}\n      {{- end }}\n")
    text = after(
        text, block(text, "securityContext", 6),
        '        {{- with include "interlock.journalGroup" . }}\n        fsGroup: {{ . }}\n'
        "        fsGroupChangePolicy: OnRootMismatch\n        {{- end }}\n")
    lines = block(text, "affinity", 6)
    affinity = textwrap.dedent(lines.split("\n", 1)[1])
    text = replace(
        text, lines,
        f'      affinity:\n        {{{{- include "interlock.affinity" (list . (fromYaml `\n{affinity}`)) | nindent 8 }}}}\n')
    text = with_value(text, "tolerations", 6)
    text = with_more(text, "volumes", 6, "interlock.volumes")
    source = "        secret: {secretName: interlock-webhook-tls, optional: true}\n"
    return replace(
        text, source,
        "        {{- if .OwnCertificate }}\n"
        "        secret: {secretName: {{ quote .OwnCertificate }}, optional: false}\n"
        f"        {{{{- else }}}}\n{source}        {{{{- end }}}}\n")


def container(text):
    text = replace(text, "containerPort: 10250\n", "containerPort: {{ .WebhookPort }}\n")
    text = replace(text, 'value: "10250"\n', "value: {{ quote .WebhookPort }}\n")
    text = replace(text, "containerPort: 8080\n", "containerPort: {{ int .Values.metricsPort }}\n")
    text = with_value(text, "resources", 8, "(.Values.resources | default $kept.resources)")
    text = with_more(text, "ports", 8, "interlock.ports")
    text = with_more(text, "volumeMounts", 8, "interlock.mounts")
    names = " ".join(f'"{name}"' for name in re.findall(r"^        - name: (\S+)$", block(text, "env", 8), re.M))
    text = with_more(text, "env", 8, "interlock.env", f"(list . (list {names}))")
    lines = block(text, "args", 8)
    arguments = " ".join(f'"{line[10:]}"' for line in lines.split("\n") if line.startswith("        - "))
    return replace(
        text, lines,
        f"        args:\n          {{{{- include \"interlock.args\" (list . (list {arguments})) | nindent 10 }}}}\n")


def configuration(text: str) -> str:
    """A webhook configuration gets the annotations of the values, and each of its webhooks gets the CA bundle."""
    annotations = optional("annotations", 'include "interlock.webhookAnnotations" . | fromYaml', 2)
    text = before(placed(text), "webhooks:\n", annotations)
    bundle = '    {{- with .Values.webhook.caBundle }}\n    caBundle: {{ b64enc . }}\n    {{- end }}\n'
    head, *webhooks = re.split(r"^(?=- name: \S+\.interlock\.dev$)", text, flags=re.M)
    if not webhooks:
        raise Changed("the manifest of the webhook has no webhooks; correct packaging/chart.py")
    return head + "".join(after(part, "  clientConfig:\n", bundle) for part in webhooks)


def webhook(text: str) -> str:
    """The Service has its own condition, because the webhook for direct writes uses it, too."""
    service, _, stamps = text.partition("---\n")
    if "\nkind: Service\n" not in service:
        raise Changed("the manifest of the webhook does not begin with its Service; correct packaging/chart.py")
    return only_if(".HasWebhook", placed(service)) + only_if(".Stamps.webhook", "---\n" + configuration(stamps))


def writes(text: str) -> str:
    wildcards = re.compile(r"^  rules:\n(?:  [- ] .*\n)+", flags=re.M)
    explicit = '  {{- if .Values.guardResources }}\n  rules: {{ include "interlock.explicitRules" . }}\n  {{- else }}\n'
    with_rules = wildcards.sub(lambda rules: explicit + rules[0] + "  {{- end }}\n", configuration(text))
    head, name, proof = with_rules.partition("- name: proof.interlock.dev\n")
    path = "      {{- with .Values.webhook.proofSecret }}\n      path: /proof/{{ . }}\n      {{- end }}\n"
    return only_if(".Values.guardWrites", head + name + before(proof, "      port: 443\n", path))


def kueue(text):
    text = with_image(placed(text), "interlock-kueue")
    text = after(
        text, "      serviceAccountName: interlock-kueue\n",
        optional("nodeSelector", ".Values.kueue.nodeSelector", 6) + optional("tolerations", ".Values.kueue.tolerations", 6))
    text = with_value(text, "resources", 8, ".Values.kueue.resources")
    text = after(text, block(text, "ingress", 2), optional("from", ".Values.networkPolicy.metricsFrom", 4))
    policy = [part for part in text.split("---\n") if "\nkind: NetworkPolicy\n" in part]
    if len(policy) != 1:
        raise Changed(f"the example for Kueue has {len(policy)} NetworkPolicies, not one; correct packaging/chart.py")
    text = replace(text, "---\n" + policy[0], only_if(".Values.networkPolicy.enabled", "---\n" + policy[0]))
    return only_if(".Values.kueue.enabled", text)


def roles(text):
    account = "kind: ServiceAccount\nmetadata:\n  name: interlock\n"
    return after(text, account, optional("annotations", ".Values.serviceAccount.annotations", 2))


def defaults():
    """Templates cannot read values.yaml, so they get a copy."""
    text = re.sub(r"^ *#.*\n", "", (CHART / "values.yaml").read_text(), flags=re.M)
    return '{{- define "interlock.defaults" -}}\n' + text + "{{- end -}}\n"


def definitions(text):
    """They stay after `helm uninstall`, because every object would go with them."""
    text = text.replace("\nmetadata:\n", "\nmetadata:\n  annotations:\n    helm.sh/resource-policy: keep\n")
    return only_if(".Values.crds.install", text)


def templates():
    """The text of each generated template by its name."""

    def read(folder):
        return [path.read_text() for path in sorted((MANIFESTS / folder).glob("*.yaml")) if path.stem != "kustomization"]

    controller = (MANIFESTS / "deployment/controller.yaml").read_text()
    return {
        "crds.yaml": definitions("---\n".join(read("crds"))),
        "rbac.yaml": roles("---\n".join(map(placed, read("rbac")))),
        "lease.yaml": only_if(".Values.createLease", placed((MANIFESTS / "deployment/lease.yaml").read_text())),
        "controller.yaml": deployment(controller),
        "validating.yaml": "---\n".join(map(placed, read("admission/validating"))),
        "mutating.yaml": only_if(".Stamps.policy", "---\n".join(map(placed, read("admission/mutating")))),
        "webhook.yaml": webhook((MANIFESTS / "webhook/webhook.yaml").read_text()),
        "writes.yaml": writes((MANIFESTS / "webhook/writes.yaml").read_text()),
        "kueue.yaml": kueue((ROOT / "examples/kueue/controller.yaml").read_text()),
    }


def write(folder, version):
    shutil.copytree(CHART, folder)
    for name, text in templates().items():
        (folder / "templates" / name).write_text(PREPARE + text)
    (folder / "templates/_defaults.tpl").write_text(defaults())
    source = (ROOT / "Sources/Kubernetes/KubeCEL/KubernetesVersion.swift").read_text()
    oldest = re.search(r"oldestSupported = KubernetesVersion\(minor: (\d+)\)", source)
    if not oldest:
        raise Changed("KubernetesVersion.swift has no oldestSupported")
    chart = (folder / "Chart.yaml").read_text()
    chart = re.sub(r"^# .*\n", "", chart, flags=re.M).replace("0.0.0-0", f"1.{oldest.group(1)}.0-0")
    (folder / "Chart.yaml").write_text(re.sub(r"0\.0\.0$", version, chart, flags=re.M))


if __name__ == "__main__":
    try:
        if len(sys.argv) == 3:
            write(pathlib.Path(sys.argv[1]), sys.argv[2])
        else:
            sys.exit(__doc__)
    except Changed as error:
        sys.exit(f"chart: {error}")
