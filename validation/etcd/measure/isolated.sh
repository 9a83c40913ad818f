#!/bin/sh
# isolated.sh COMMAND...: runs it with its own network and /dev/shm. Nothing outlives it.
[ "$(id -u)" = 0 ] || user=--map-root-user
PATH=$PATH:/usr/sbin exec unshare $user --net --mount-proc --pid --fork --kill-child \
  sh -c 'ip link set lo up && mount -t tmpfs etcd /dev/shm && "$@"; exit $?' sh "$@"
