# GitLab template, for projects that may read the one of wavetank:
#
#   include: { project: GROUP/wavetank, file: ci/gitlab/wavetank.gitlab-ci.yml }
#   wavetank:
#     extends: .wavetank
#     variables: { WAVETANK_PROJECT: GROUP/wavetank, SCENARIO: clusters/production.yaml }
.wavetank:
  image: node:20
  variables:
    OUT: wavetank-results
    BASELINE: ""
    MAX_CHANGE: "5"
    MINIMAL: "false"
  script:
    - git clone --depth 1 "https://gitlab-ci-token:$CI_JOB_TOKEN@$CI_SERVER_HOST/$WAVETANK_PROJECT.git" .wavetank
    - bash .wavetank/ci/check.sh
  # Inconclusive: too few runs or samples, or no baseline. Lost work fails with 99.
  allow_failure:
    exit_codes: 98
  artifacts:
    when: always
    paths: [wavetank-results]
    reports:
      junit: wavetank-results/junit.xml
