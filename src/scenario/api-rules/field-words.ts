/** The words in the names of the fields of Kubernetes, Flux, Argo CD, benchmarks and charts. */

const WORDS = `
  accepted access account acquire action active add added additional address addresses admin
  admission affinity after agent aggregation alert alertmanager alias aliases all allocatable
  allocate allocated allocation allow allowed annotation anti any api apiv app application apply
  approved architecture archive archived argocd argoproj args armor array artifact as assigned
  at attach attached attacher attachment attempts attributes audience audit auth authenticated
  auto automated automount autoscaling available average aws azure azuredevops backend backoff
  backup balancer basename bases basic bearer behavior binary binding bitbucket block bool boot
  borrowing bound branch branches broker bucket build bundle burst by bytes ca cache caching
  capabilities capacity categories causes cephfs cert certificate change chap chart check
  checking checkout checksum churn cidr cinder claim class cleanup client clone cluster code
  collision columns command commit common compare completed completion component concurrency
  condition config configuration constraints container context continue control controller
  conversion copy count cpu crds create credential csi current cycle daemon dashboard data
  database dataset db deadline deallocation debug decision decodable decrypt decryption default
  definitions delay delete deleted deletion denied dependencies dependents depends deployment
  deprecated deprecation described description desired destination detach details detection dev
  device differences digest dir directories directory disable discovery disk disrupted
  disruptions distinguisher distribution divisor dns do docs domain down downward drift driver
  drop dry duration during effect egress elastic election elements empty enable enabled encoding
  end endpoint enum env envsubst ephemeral error escalation etcd evaluation event eviction
  example except exclude exclusive exec execution exempt exist exit expand expansion expected
  expiration exporter expr expression ext extension external extra factor fail failed failure
  families family fc feature field file filesystem fill filter finalizers finished first fixed
  flat flex flocker fluxcd for force format found fqdn from fs fullname fully gate gateway gc
  gce generate generated generation generator get git gitea github gitlab global glusterfs gmsa
  go good grace grafana group grpc hand handle handler hard hash headers heal health healthcheck
  healthy heartbeat helm hints history holder hook host hostname http hydrate hydrator id
  identifier identity ignore ignored image immutable implementation in include incomplete index
  indexer indexes info ingress init initial initiated initiator inline input insecure install
  installation instance int interface internal interval involved io ip ipc iqn iscsi issuer item
  iteration job jq json jsonnet keep kernel key keyring kind known kube kubeadm kubelet
  kubernetes kustomization kustomize label labeled last layer leader lease lendable length level
  libs lifecycle limit limited link linux list literal liveness load local localhost log logging
  lun machine managed management manager manifest manual map match matching matrix max maximum
  measurement media medium memory merge message meta metadata method metric migration min
  minimum mismatch misscheduled missing mode modify module monitor monitoring mount multiple
  mysql name named nameservers namespace namespaced nested network networking new nfs node
  nominal nominated non not note nullable number object observed oci of oidc old on once one
  only open operating operation operator ops optional options order ordinals organization origin
  orphan os output overhead overlay override owner ownership parallelism param parameter parent
  partition pass password patch patches path pattern pause paused pd per percent percentage
  period persistence persistent phase photon pid plane plugin plural pod pointers policies
  policy pool port portal portworx post postgres postgresql potential pre precedence
  preconditions preemption preference preferred prefix preserve preserved primary printer
  priority privilege privileged probe proc process profile progress project projected prometheus
  propagation properties protection protocol provider provisioner proxy prune publish pull qos
  qps quantity queue queuing quobyte range rate ratio rbac rbd read readiness ready reason
  reclaim reconcile recreate recurse recursive redis ref references refresh regarding region
  registry reinvocation related release remaining remediate remediation render renderers renew
  replace replacement replica repo reporting repository republish request requested requeue
  required requirement requires reserve reserved reset resize resource response restart results
  retention retries retry review revision role rollback rolling rollout root route rule run
  running runtime scale scaled schedule scheduled scheduler scheduling schema scheme scm scope
  se searches seccomp seconds secret security select selectable selected selector self semver
  series served server service serving session set setting sh shard sharding share shareable
  shared short side sidecar signal signer singular size skew skip sleep slice socket source
  sparse spec spread ssa ssl stabilization stage start started starting startup state status
  statuses stdin step stop storage storageos store stored strategic strategy string structured
  sts sub subdomain subgroups subject submodules subresource subsets substitute succeeded
  success successful suffix suitable supplemental surge suspend sync sysctls system tag taints
  take target tcp team template tenant term terminated terminating termination test threshold
  time timeout timestamp title tlas tls to token toleration toolkit topic topologies topology
  tracking traffic transformer transition trust trusted ttl tty tuning type uid unavailable
  uncounted unhealthy uninstall unique unknown unsatisfiable unschedulable unsuitable up update
  updated upgrade uri url usages use used user username utilization uuid validation value
  variables vars vendor verb verify version volume vsphere wait waiting warning watch wave web
  webhook weight when window without worker working wwids wwns yaml zone`;

export const FIELD_WORDS: ReadonlySet<string> = new Set(WORDS.trim().split(/\s+/));
