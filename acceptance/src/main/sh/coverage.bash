# The build and the report of `./test coverage`. ./test sources this file with prerequisites.bash and
# jobs.bash, in the root directory of the project.
# shellcheck shell=bash

readonly COVERAGE=$PWD/target/coverage
# All JVMs append to this file when they end. One that is killed counts nothing.
readonly EXECUTIONS=$COVERAGE/jacoco.exec

# Changes into a copy of the project, so that no package is ever made from instrumented classes.
build_instrumented_copy() {
    local module
    rm -rf "$COVERAGE"
    copy_project "$COVERAGE/project"
    cd "$COVERAGE/project" || exit
    # JaCoCo reads its options from the class path. One module is part of the agent, the other of each test.
    for module in agent/base/document agent/testing/progress; do
        mkdir -p "$module/src/main/resources"
        printf 'destfile=%s\n' "$EXECUTIONS" >"$module/src/main/resources/jacoco-agent.properties"
    done
    build -Pcoverage || fail "The instrumented build has failed."
    # The training of the start caches is no test. Some tests run the agent as another user.
    install -m 666 /dev/null "$EXECUTIONS"
}

# Writes a report for each shipped module, and prints the share of its lines that ran.
report_coverage() {
    local module report
    step report maven -Pcoverage -pl agent/dist -am "-Djacoco.dataFile=$EXECUTIONS" \
        jacoco:restore-instrumented-classes jacoco:report || fail "JaCoCo could not write the reports."
    for module in $(modules); do
        report=$module/target/site/jacoco
        if grep -qs io.discovery "$report/jacoco.csv"; then
            mv "$report" "$COVERAGE/${module##*/}"
        fi
    done
    printf '\nLines that ran; the reports are %s:\n' target/coverage/MODULE/index.html
    # The missed and the covered lines of a class are counted from the end, because a module's name may have commas.
    (cd "$COVERAGE" && awk -F, 'FNR > 1 { split(FILENAME, path, "/"); add(path[2]); add("all modules") }
        function add(name) { lines[name] += $(NF - 5) + $(NF - 4); covered[name] += $(NF - 4) }
        END { for (name in lines) printf "%5.1f %% of %6d  %s\n", 100 * covered[name] / lines[name], lines[name], name }' \
        ./*/jacoco.csv | sort -n)
}
