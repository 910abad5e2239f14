# Builds and runs the unit tests with `mvn verify`, so that continuous integration notices when that command
# breaks. ./test sources this file with jobs.bash, in the root directory of the project.
# shellcheck shell=bash

# Turns Maven's output into the lines that ProgressListener writes.
surefire_results() {
    local result='Tests run: ([0-9]+), Failures: ([0-9]+), Errors: ([0-9]+), Skipped: ([0-9]+), '
    result+='Time elapsed: ([0-9.,]+) s.* in io\.discovery\.([A-Za-z0-9.$]+)'
    local line class failures skipped word
    while IFS= read -r line; do
        [[ $line =~ $result ]] || continue
        class=${BASH_REMATCH[6]//./\/} failures=$((BASH_REMATCH[2] + BASH_REMATCH[3])) skipped=${BASH_REMATCH[4]}
        word=passed
        [ "$failures" = 0 ] || word=failed
        [ "$skipped" = 0 ] || printf 'SKIPPED %s\n' "$class"
        LC_ALL=C printf '%s %6.1f s %5d  %s\n' "$word" "${BASH_REMATCH[5]//,/}" \
            $((BASH_REMATCH[1] - failures - skipped)) "$class"
    done
}

# Like build, with the tests that need only a JDK.
build_with_surefire() {
    local log=$LOGS/build.log
    touch "$LOGS/build-began"
    if acceptance/src/main/sh/plain-maven -T 1.5C --fail-at-end verify -Ptest-jvms -DskipTests=false 2>&1 |
        tee "$log" | surefire_results | report; then
        mv "$LOGS/build-began" "$ALL_BUILT"
    else
        touch "$LOGS/no-build"
        { printf 'FAILED mvn verify; see %s\n' "${log#"$PWD"/}"; grep -am 40 '^\[ERROR\]' "$log" | sed 's/^/    /'; } | report
        return 1
    fi
}
