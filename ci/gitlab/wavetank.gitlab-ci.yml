# GitLab template, for projects that may read the one of wavetank:
#
#   include: { project: GROUP/wavetank, file: ci/gitlab/wavetank.gitlab-ci.yml }
#   wavetank:
#     extends: .wavetank
#     variables: { WAVETANK_PROJECT: GROUP/wavetank }
#     rules: [{ if: $CI_PIPELINE_SOURCE == "merge_request_event" }]
#
# If wavetank's project is private, add yours to its CI/CD job token allowlist.
#
# A `ref` of the include pins only this template. To pin the simulator too, and so its verdicts, set
# WAVETANK_REF to the same branch or tag.
#
# An inconclusive gate (exit 98) is a warning. To fail the job instead, extend .wavetank-strict.
#
# Charts need helm on the PATH, and overlays need kustomize or kubectl. The image has none of them.
# Use your own image with Node and git, or add the versions that you deploy with to the job:
#
#     before_script:
#       - curl -fsSL https://get.helm.sh/helm-v3.17.3-linux-amd64.tar.gz | tar -xz -C /tmp
#       - curl -fsSL -o /tmp/kubectl https://dl.k8s.io/release/v1.33.0/bin/linux/amd64/kubectl
#       - install /tmp/linux-amd64/helm /tmp/kubectl /usr/local/bin
#
# Lists have one entry on each line. docs/reference/gate.md has the other variables.
#
#   MANIFESTS                paths to judge; the whole repository by default
#   OVER                     scenarios below the manifests, as FILE or CLUSTER=FILE
#   WAVETANK_CLUSTERS        clusters to judge; all by default
#   WAVETANK_SKIP_CLUSTERS   clusters to leave out
#   WAVETANK_EXCLUDE         globs of paths to leave out
#   WAVETANK_FETCH_CHARTS    "true" lets helm download charts
#   WAVETANK_CHART_CACHE     directory that keeps downloaded charts
#   WAVETANK_STRICT          "true" gives exit 98 if a part of the change was not judged
.wavetank:
  image: node:24
  variables:
    OUT: wavetank-results
    BASELINE: ""
    MAX_CHANGE: "5"
    MINIMAL: "false"
  script:
    - git clone --depth 1 ${WAVETANK_REF:+--branch "$WAVETANK_REF"} "${CI_SERVER_URL%%://*}://gitlab-ci-token:$CI_JOB_TOKEN@${CI_SERVER_URL#*://}/$WAVETANK_PROJECT.git" .wavetank
    - bash .wavetank/ci/check.sh
  allow_failure:
    exit_codes: 98
  artifacts:
    when: always
    paths: [$OUT]
    reports:
      junit: $OUT/junit.xml

.wavetank-strict:
  extends: .wavetank
  allow_failure: false

# Another name for .wavetank.
.wavetank-allow-inconclusive:
  extends: .wavetank
  allow_failure:
    exit_codes: 98
