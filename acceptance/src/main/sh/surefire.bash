# Builds and runs the unit tests with `mvn verify`, so that continuous integration notices when that command
# breaks. ./test sources this file with jobs.bash, in the root directory of the project.
# shellcheck shell=bash

# The exception is a JVM that is slow to exit after its tests, for which Maven does not fail either.
readonly MAVEN_ERROR='^\[ERROR\] (?!Surefire is going to kill self fork JVM)'

# Turns Maven's output into the lines that ProgressListener writes.
surefire_results() {
    local result='Tests run: ([0-9]+), Failures: ([0-9]+), Errors: ([0-9]+), Skipped: ([0-9]+), '
    result+='Time elapsed: ([0-9.,]+) s.* in io\.discovery\.([A-Za-z0-9.$]+)'
    local failure='^\[ERROR\] io\.discovery\.(.*) -- Time elapsed: .* <<< '
    local line class failures skipped word
    while IFS= read -r line; do
        [[ ! $line =~ $failure ]] || printf 'FAILED %s; see target/test/build.log\n' "${BASH_REMATCH[1]}"
        [[ $line =~ $result ]] || continue
        class=${BASH_REMATCH[6]//./\/} failures=$((BASH_REMATCH[2] + BASH_REMATCH[3])) skipped=${BASH_REMATCH[4]}
        word=passed
        [ "$failures" = 0 ] || word=failed
        [ "$skipped" = 0 ] || printf 'SKIPPED %s\n' "$class"
        LC_ALL=C printf '%s %6.1f s %5d  %s\n' "$word" "${BASH_REMATCH[5]//,/}" \
            $((BASH_REMATCH[1] - failures - skipped)) "$class"
    done
}

# Like build, with the tests that need only a JDK. Maven goes on after a failed test, because all later modules and
# shards would otherwise stay untested. Only its log then shows the failure.
build_with_surefire() {
    local log=$LOGS/build.log
    touch "$LOGS/build-began"
    rm -rf {agent/*,agent/*/*}/target/surefire-reports
    if acceptance/src/main/sh/plain-maven -T 1.5C --fail-at-end verify -Ptest-jvms -DskipTests=false \
        -Dmaven.test.failure.ignore=true 2>&1 | tee "$log" | surefire_results | report; then
        mv "$LOGS/build-began" "$ALL_BUILT"
    else
        touch "$LOGS/no-build"
    fi
    mkdir "$REPORTS/maven"
    cp {agent/*,agent/*/*}/target/surefire-reports/TEST-*.xml "$REPORTS/maven" 2>/dev/null || :
    if [ -e "$LOGS/no-build" ] || grep -aqP "$MAVEN_ERROR" "$log"; then
        { printf 'FAILED mvn verify; see %s\n' "${log#"$PWD"/}"; grep -am 40 '^\[ERROR\]' "$log" | sed 's/^/    /'; } | report
        return 1
    fi
}
