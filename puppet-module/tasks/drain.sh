#!/bin/sh
# Bolt passes each parameter as PT_NAME, and an undefined one as null. It shows only the standard output.
# shellcheck disable=SC2154
set --
[ "$PT_action" = enable ] || set -- -disable
for option in "-service=$PT_service" "-reason=$PT_reason" "-for=$PT_duration" "-author=$PT_author" "-node=$PT_node" "-weight=$PT_weight"; do
    case ${option#*=} in
        '' | null) ;;
        *) set -- "$@" "$option" ;;
    esac
done
exec discovery drain "$@" 2>&1
