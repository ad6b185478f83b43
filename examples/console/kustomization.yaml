# oauth2-proxy in front of the console. See docs/guides/approve/console.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: interlock-system
resources: [proxy.yaml]
configMapGenerator:
- name: interlock-sign-in
  files: [proxy.cfg=oidc.cfg] # On GKE: proxy.cfg=gke.cfg
images:
# Replace the name with that of oauth2-proxy's official image, or of your mirror.
- {name: oauth2-proxy, newName: registry.example.com/oauth2-proxy, newTag: v7.15.1}
