# GitLab template, for projects that may read the one of wavetank:
#
#   include: { project: GROUP/wavetank, file: ci/gitlab/wavetank.gitlab-ci.yml }
#   wavetank:
#     extends: .wavetank
#     variables: { WAVETANK_PROJECT: GROUP/wavetank, MANIFESTS: cluster/ }
#     rules: [{ if: $CI_PIPELINE_SOURCE == "merge_request_event" }]
#
# An inconclusive gate (exit 98) fails the job. To merge with a warning instead, extend
# .wavetank-allow-inconclusive. docs/guide/ci.md lists the other variables.
.wavetank:
  image: node:20
  variables:
    OUT: wavetank-results
    BASELINE: ""
    MAX_CHANGE: "5"
    MINIMAL: "false"
  script:
    - git clone --depth 1 "${CI_SERVER_URL%%://*}://gitlab-ci-token:$CI_JOB_TOKEN@${CI_SERVER_URL#*://}/$WAVETANK_PROJECT.git" .wavetank
    - bash .wavetank/ci/check.sh
  artifacts:
    when: always
    paths: [$OUT]
    reports:
      junit: $OUT/junit.xml

.wavetank-allow-inconclusive:
  extends: .wavetank
  allow_failure:
    exit_codes: 98
