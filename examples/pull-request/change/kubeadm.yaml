apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.35.0
controllerManager:
  extraArgs:
    - { name: kube-api-qps, value: "4" }
    - { name: kube-api-burst, value: "4" }
