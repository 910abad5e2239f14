#!/usr/bin/env bash
# Searches with Jazzer for input that breaks the decoders: fuzz.bash [SECONDS] [OPTION...]
#
# Jazzer tracks which code each input reaches and stores new inputs in target/fuzz, where the next
# run continues. DecoderProperties.java has the properties. Options are libFuzzer's, such as -jobs=2.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../../../../.."
# shellcheck source=agent/dist/src/main/sh/prerequisites.bash
. agent/dist/src/main/sh/prerequisites.bash

need_build_tools
maven -q -Pfuzz test-compile -pl agent/core/gossip -am
cd agent/core/gossip/target
mkdir -p fuzz
classes=test-classes:classes:$(cat fuzz-class-path)
java=$JAVA25_HOME/bin/java
"$java" -cp "$classes" io.discovery.gossip.wire.SampleMessages fuzz
exec "$java" -Xmx1g -XX:+EnableDynamicAgentLoading --enable-native-access=ALL-UNNAMED \
    --sun-misc-unsafe-memory-access=allow -cp "$classes" com.code_intelligence.jazzer.Jazzer \
    --target_class=io.discovery.gossip.wire.DecoderProperties \
    --instrumentation_includes='io.discovery.gossip.**' \
    --disabled_hooks='com.code_intelligence.jazzer.sanitizers.*' \
    -max_total_time="${1:-600}" "${@:2}" fuzz
