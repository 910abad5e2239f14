#!/bin/sh
# Bolt passes each parameter as PT_NAME, and an undefined one as null. It shows only the standard output.
# shellcheck disable=SC2154
[ "$PT_node" != null ] || PT_node=
exec discovery why "-node=$PT_node" -- "$PT_service" 2>&1
