# The intended differences from a release. decisions.ts describes the fields.
- releases: [34a7c94]
  kind: order
  subject: .*
  reason: 0.7.0 and 0.8.0 order columns differently, and the order of 0.8.0 holds.
