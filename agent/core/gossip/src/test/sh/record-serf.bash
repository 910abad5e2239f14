#!/bin/bash
# Prints the messages between real Serf agents, one after the other, in the format of od.
#
#   record-serf.bash [option of `serf agent`]... > FILE
#
# Run as root with Debian's packages serf and tshark. Uses addresses 127.77.0.*. With -encrypt=KEY
# it also changes keys. `recorded-serf-messages.txt` among the test resources is selected from its
# output with -disable-compression, with -encrypt=KEY -disable-compression, and without options.
set -euo pipefail

readonly net=127.77.0 port=17946
readonly second_key=JcaPWJKNUGGG0b2RpTG5IpBwUVaLvwFvXDoQpQVSJqk=
work=$(mktemp -d)
declare -A agents=()

clean_up() {
    kill -9 "${agents[@]}" "${shark:-}" 2>/dev/null || true
    wait 2>/dev/null || true
    rm -rf "$work"
}
trap clean_up EXIT

start() { # NAME ADDRESS OPTION...
    serf agent -node="$1" -bind="$net.$2:$port" -rpc-addr="$net.$2:17373" -tag role=web -tag dc=home \
        "${@:3}" >"$work/$2.log" 2>&1 &
    agents[$2]=$!
}

ask() { # VERB ARGUMENT...
    serf "$1" -rpc-addr="$net.1:17373" "${@:2}" >&2 || true
}

tshark -q -i lo -w "$work/all.pcap" "net $net.0/24 and port $port" 2>"$work/shark.log" &
shark=$!
until grep -q Capturing "$work/shark.log"; do sleep 0.1; done

start one 1 "$@"
sleep 1
start two 2 -join="$net.1:$port" "$@"
start three 3 -join="$net.1:$port" "$@"
sleep 2
ask event deploy 'version 1.2.3'
ask event -coalesce=false restart
ask query -timeout=1s -node=two -tag role=w.b -relay-factor=1 load 'how much'
ask keys -list
case " $* " in *' -encrypt='*)
    ask keys -install="$second_key"
    ask keys -use="$second_key"
    ;;
esac
# A second agent with the name "two": Serf queries all members for its address.
start two 4 -join="$net.1:$port" "$@"
sleep 3
kill -9 "${agents[3]}"
wait "${agents[3]}" || true
sleep 8
ask force-leave -prune three
serf leave -rpc-addr="$net.2:17373" >&2 || true
sleep 2
kill "$shark"
wait "$shark" || true

tshark -r "$work/all.pcap" -Y 'udp or tcp.len > 0' -T fields -E separator=, \
    -e udp.payload -e tcp.payload 2>/dev/null |
    while IFS=, read -r packet stream; do
        if [ -n "$packet" ]; then echo "= packet"; else echo "= stream"; fi
        tr a-f A-F <<<"$packet$stream" | basenc --base16 -di | od -An -v -tx1z
    done
