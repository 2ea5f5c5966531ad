# A cluster of three nodes: kubectl apply --kustomize nodes/deploy/kubernetes
#
# Before the first time, create the secrets (README.md), and set your image, the address in cluster.toml, the host in ingress.yaml
# and the size of the volumes.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: auberge
images:
  - name: auberge
    newName: registry.example/auberge
    newTag: "0.2.0"
resources:
  - namespace.yaml
  - nodes.yaml
  - services.yaml
  - ingress.yaml
  - init.yaml
# Its name changes with its content, so that changed settings restart the nodes, one after the other.
configMapGenerator:
  - name: auberge-settings
    files: [cluster.toml]
