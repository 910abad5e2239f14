# Runs the build and the test JVMs side by side, and sums up their results. ./test sources this file
# after prerequisites.bash, in the root directory of the project.
# shellcheck shell=bash

# The logs of the last run, and `results`, the lines that it printed.
readonly LOGS=$PWD/target/test
# JUnit XML, in a directory for each JVM.
readonly REPORTS=$LOGS/reports
# The time of this file is the start of the last successful build of all modules.
readonly ALL_BUILT=acceptance/target/all-built
# One job more than there are cores, because tests often wait.
MAX_JOBS=$(($(nproc) + 1))
readonly SLOWEST=10
# An exit status of JUnit's launcher.
readonly NO_TESTS_FOUND=2
readonly STOP_TIMEOUT_SECONDS=10

# The process ids of the jobs.
running=()
failed=

# Not `read -t`: in a trap that interrupts it, bash 5.2 does not notice ended jobs, and may crash.
pause() { sleep 0.5; }

begin_jobs() {
    mkdir -p target
    exec 8>target/test.lock
    flock -n 8 || fail "Another ./test runs in this directory."
    rm -rf "$LOGS"
    mkdir -p "$REPORTS"
    : >"$LOGS/results"
}

report() { tee -a "$LOGS/results"; }

# Runs a command with its output in a log, and reports it like a test class.
step() { # name command...
    local name=$1 log=$LOGS/${1//[ \/]/-}.log begun=$SECONDS word=passed
    shift
    if ! "$@" >"$log" 2>&1; then
        word=failed
        { printf 'FAILED %s\n' "$name"; tail -n 40 "$log" | awk '{ print "    " $0 }'; } | report
    fi
    printf '%s %4d.0 s %5s  %s\n' "$word" $((SECONDS - begun)) - "$name" | report
    [ $word = passed ]
}

# Starts a command as soon as fewer than MAX_JOBS run. Its failure is kept for print_summary.
job() { # command...
    await_fewer_jobs "$MAX_JOBS"
    # With job control it gets a process group, which stop_jobs can end as a whole.
    set -m
    "$@" 8>&- </dev/null &
    set +m
    running+=($!)
}

# For a job that only computes and has no deadline.
at_low_priority() { # command...
    renice 10 -p $BASHPID >/dev/null
    "$@"
}

await_fewer_jobs() { # limit
    local each alive
    while [ ${#running[@]} -ge "$1" ]; do
        pause
        alive=()
        for each in "${running[@]}"; do
            if kill -0 "$each" 2>/dev/null; then
                alive+=("$each")
            else
                wait "$each" || failed=yes
            fi
        done
        running=("${alive[@]}")
    done
}

await_jobs() { await_fewer_jobs 1; }

# Repeats the signal, because a JVM that is shutting down still starts processes.
stop_jobs() {
    local each end=$((SECONDS + STOP_TIMEOUT_SECONDS))
    while [ ${#running[@]} -gt 0 ] && [ $SECONDS -lt $end ] && kill -- "${running[@]/#/-}" 2>/dev/null; do
        pause
    done
    for each in "${running[@]}"; do
        kill -KILL -- "-$each" 2>/dev/null || true
    done
}

# Copies the project without the results of builds, keeping the times of its files.
copy_project() { # directory
    rm -rf "$1"
    mkdir -p "$1"
    tar -c --exclude=target --exclude=.git --exclude=./published . | tar -xC "$1"
}

# Prints the directories of the Maven modules that have code, and of the parent of the features.
modules() { dirname {agent/*,agent/*/*,spec,acceptance}/pom.xml; }

# Compiles and packages. The tests of a module can start when its target/test.args exists.
start_build() { # option-of-maven...
    ! all_is_built || return 0
    forget_build
    job build "$@"
}

forget_build() { rm -f "$ALL_BUILT" {agent/*,agent/*/*,spec,acceptance}/target/test.args; }

build() {
    touch "$LOGS/build-began"
    PROGRESS_FD=5 step build maven verify -Ptest-jvms "$@" 5>&2 || { touch "$LOGS/no-build"; return 1; }
    [ $# -gt 0 ] || mv "$LOGS/build-began" "$ALL_BUILT"
}

# Returns whether no source has changed since all modules were built; see up_to_date.
all_is_built() {
    local module
    [ -e "$ALL_BUILT" ] && has_wanted_caches || return
    for module in $(modules); do
        [ -d "$module/target" ] || return
    done
    [ -z "$(find . \( -name target -o -name .git \) -prune -o \
        \( -type f -o -path '*/src/*' \) -newer "$ALL_BUILT" -print -quit)" ]
}

await_build_of() { # module
    until [ -s "$1/target/test.args" ]; do
        [ ! -e "$LOGS/no-build" ] || return 1
        pause
    done
}

# Runs JUnit in the directory of a module. Arguments that begin with -D or -X go to the JVM.
launch() { # module argument...
    local module=$1 progress=$PWD/agent/testing/progress/target jvm=() junit=() each
    shift
    for each in "$@"; do
        case $each in -D* | -X*) jvm+=("$each") ;; *) junit+=("$each") ;; esac
    done
    junit+=("--reports-dir=$(mktemp -d "$REPORTS/${module##*/}-XXXX")")
    cd "$module" || return
    local path=$PWD/target/test-classes:$PWD/target/classes
    path+=:$(<target/test.classpath):$progress/classes:$(<"$progress/test.classpath")
    PATH=$JAVA25_HOME/bin:$PATH JAVA_HOME=$JAVA25_HOME java @target/test.args "${jvm[@]}" \
        -Dacceptance.run=$$ -Dtest.progress=/dev/fd/3 -cp "$path" \
        org.junit.platform.console.ConsoleLauncher execute --disable-banner --disable-ansi-colors \
        --details=summary --fail-if-no-tests --scan-classpath=target/test-classes "${junit[@]}"
}

# Runs tests of a module when it is built. What they print goes to its log, and with SHOW_OUTPUT set
# also to the terminal.
tests() { # module argument...
    local log=$LOGS/${1##*/}.log
    await_build_of agent/testing/progress && await_build_of "$1" || return
    if [ -n "${SHOW_OUTPUT:-}" ]; then
        { launch "$@" 3>&1 1>&4 2>&4 | report; } 4>&2 && return
    else
        launch "$@" 3>&1 >>"$log" 2>&1 | report && return
    fi
    if [ $? = $NO_TESTS_FOUND ]; then
        printf 'FAILED No test of %s matches %s\n' "$1" "${*:2}" | report
        return 1
    fi
    printf 'FAILED JVM of %s%s\n' "$1" "$([ ! -e "$log" ] || printf '; see %s' "${log#"$PWD"/}")" | report
    return 1
}

# Exits with 1 unless all jobs have passed.
print_summary() {
    local results=$LOGS/results skipped
    printf '\nSlowest:\n'
    grep -E '^(passed|failed) ' "$results" | sort -k2,2rn | awk -v n=$SLOWEST 'NR <= n { print substr($0, 7) }' || true
    printf '\n'
    grep -E '^(FAILED|SKIPPED) ' "$results" || true
    skipped=$(grep -c '^SKIPPED ' "$results" || true)
    # The line of a class has the number of its tests that passed; a failure has a line of its own.
    awk '/^(passed|failed) / && $4 != "-" { passed += $4; classes++ } /^FAILED / && !/^FAILED JVM / { failed++ }
        END { printf "%d tests of %d classes passed, %d failed, ", passed, classes, failed }' "$results"
    printf '%d skipped, in %d min %d s. The logs are in %s.\n' \
        "$skipped" $((SECONDS / 60)) $((SECONDS % 60)) "${LOGS#"$PWD"/}"
    [ -z "$failed" ] || fail "The tests have FAILED. ./test NAME repeats one."
    [ -z "${NO_SKIPS:-}" ] || [ "$skipped" = 0 ] || fail "Continuous integration must not skip a test."
}
