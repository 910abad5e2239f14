# Reads shards.txt, and runs its rows. ./test sources this file with the others of this directory, in the root
# directory of the project.
# shellcheck shell=bash

readonly SHARDS=acceptance/src/main/sh/shards.txt
# The optimising compiler with little inlining, for JVMs that run much code for minutes.
readonly OPTIMISED=(-XX:TieredStopAtLevel=4 -XX:MaxInlineLevel=5 -XX:FreqInlineSize=60 -XX:InlineSmallCode=600)
readonly WITH_CONTAINERS='[ &]container[ &]'

# What this machine cannot run, as the end of an expression of tags, and as messages.
left_out=
notices=()

shard_names() { # [change|release]
    awk -v wanted="[${1:-}]" '/^\[/ { section = $1 }
        /^[a-z]/ && (wanted == "[]" || wanted == section) && !seen[$1]++ { print $1 }' "$SHARDS"
}

shard_rows() { # shard...
    awk -v wanted=" $* " '/^[a-z]/ && index(wanted, " " $1 " ") { $1 = $1; print }' "$SHARDS"
}

require_shards() { # shard...
    local each
    [ $# -gt 0 ] || fail "./test shard needs a name; ./test shards lists them."
    for each in "$@"; do
        [ -n "$(shard_rows "$each")" ] || fail "There is no shard $each; ./test shards lists them."
    done
}

named_classes() { awk '/^[a-z]/ && $4 ~ /Test$/ { print $4 }' "$SHARDS" | paste -sd,; }

# Prints the options with which the shards run a class, without those in which its rows differ.
shard_options() { # class
    awk -v class=",${1##*/}," '/^[a-z]/ && index("," $4 ",", class) { rows++; for (i = 5; i <= NF; i++) count[$i]++ }
        END { for (each in count) if (count[each] == rows) printf " %s", each }' "$SHARDS"
}

class_pattern() { # names-with-commas
    printf '.*[.](%s)\n' "$(tr ,/ '|.' <<<"$1")"
}

not_tested() { # tag what
    left_out+=" & !$1"
    notices+=("*** NOT TESTED: $2")
}

# Installs what the shards need, and starts the build.
prepare_shards() { # shard...
    local rows
    rows=$(shard_rows "$@")
    if [ "$*" = unit ]; then need_tools "$TOOLS"; else need_all_tools; fi
    [[ $rows != *ValidatorsTest* ]] || need_validated_tools
    if [[ $rows =~ $WITH_CONTAINERS ]] && ! need_containers; then
        [ -z "${CI:-}" ] || fail "The acceptance tests need a container engine, and CI must run all tests."
        not_tested container "real Puppet runs on new hosts, because there is no container engine."
    fi
    [ "$*" = unit ] || acceptance/src/main/sh/build-release --possible ||
        not_tested released-builds "upgrades from the released versions, because their commits are missing."
    if [[ $rows = *' maven '* ]]; then
        forget_build
        job build_with_surefire
    else
        start_build
    fi
}

# Starts three jobs, each of which runs its rows in the order of the file. JVMs of one module share their
# directories, and one JVM of the acceptance tests keeps two cores busy.
start_shards() { # shard...
    local row module specs=() agents=() computations=()
    while read -r row; do
        [[ $left_out != *container* || ! $row =~ $WITH_CONTAINERS ]] || continue
        read -r _ module _ <<<"$row"
        case $module in
            maven) ;;
            spec) specs+=("$row") ;;
            agent | acceptance) agents+=("$row") ;;
            *) computations+=("$row") ;;
        esac
    done < <(shard_rows "$@")
    MAX_JOBS=$((MAX_JOBS + 3))
    job run_rows "${specs[@]}"
    job run_rows "${agents[@]}"
    # These get the time in which the others wait.
    job at_low_priority run_rows "${computations[@]}"
}

run_rows() { # row...
    local row words status=0
    for row in "$@"; do
        read -ra words <<<"$row"
        run_row "${words[@]:1}" || status=1
        printf 'ended at %d min %d s: shard %s, %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "${words[@]:0:2}" | report
    done
    return $status
}

run_row() { # module tags classes option...
    local arguments=("--include-tag=($2) & !long$left_out" "${@:4}")
    case $3 in
        all) ;;
        others) arguments+=('--include-classname=.*Test' "--exclude-classname=$(class_pattern "$(named_classes)")") ;;
        *) arguments+=("--include-classname=$(class_pattern "$3")") ;;
    esac
    case $1:$2 in
        linters:*) step lint .ci/lint/run ;;
        agent:*) tests_with_tag "${2%%[&|]*}" "${arguments[@]}" ;;
        */architecture:*) tests "$1" "${OPTIMISED[@]}" "${arguments[@]}" ;;
        acceptance:main-job*) tests "$1" "${arguments[@]}" ;;
        acceptance:*)
            # Without containers, this JVM sends the requests itself, so the optimising compiler pays off.
            [[ " $2 " =~ $WITH_CONTAINERS ]] || arguments+=("${OPTIMISED[@]}")
            # The tests build dozens of packages. The compilers take almost half the CPU time of a server that lives
            # for a minute; those of the main job, in containers and in ./test long keep the optimising one.
            DPKG_DEB_COMPRESSOR_LEVEL=1 DISCOVERY_JAVA_OPTS=-XX:TieredStopAtLevel=1 tests "$1" "${arguments[@]}"
            ;;
        *) tests "$1" "${arguments[@]}" ;;
    esac
}

tests_with_tag() { # tag argument...
    local module status=0
    for module in $(modules); do
        if [[ $module = agent/* ]] && grep -rqsF "@Tag(\"$1\")" "$module/src/test"; then
            tests "$module" "${@:2}" || status=1
        fi
    done
    return $status
}

run_shards() { # shard...
    prepare_shards "$@"
    start_shards "$@"
}
