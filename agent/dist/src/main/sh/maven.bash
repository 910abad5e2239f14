# Finds or downloads Maven, runs it and shows its progress. Part of prerequisites.bash.
# shellcheck shell=bash

# The release that is downloaded. Its first two numbers are the minimum, as in pom.xml.
readonly MAVEN_VERSION=3.10.3
readonly MAVEN_SHA256=b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1
readonly MAVEN_RELEASES=${DISCOVERY_MAVEN_MIRROR:-https://archive.apache.org/dist/maven}
readonly MAVEN_URL=${MAVEN_RELEASES%/}/maven-3/$MAVEN_VERSION/binaries/apache-maven-$MAVEN_VERSION-bin.tar.gz
readonly CACHED_MAVEN=$TOOL_CACHE/maven-$MAVEN_VERSION

# The least time between two lines of progress, and the longest time without one.
PROGRESS_MIN_SECONDS=5
PROGRESS_MAX_SECONDS=20
# Whether the distribution needs its start caches, whose training is half of a build.
START_CACHES=true

# Returns whether the mvn on the PATH is new enough. Those of Linux distributions are often older.
maven_on_path() {
    local version
    version=$(JAVA_HOME=$(jdk_home) mvn -B --version 2>/dev/null | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p') &&
        printf '%s\n' "${MAVEN_VERSION%.*}" "$version" | sort -CV
}

is_maven() { [ -x "$1/bin/mvn" ]; }

download_maven() {
    download "Maven $MAVEN_VERSION" "$MAVEN_URL" "$MAVEN_SHA256" "$CACHED_MAVEN" is_maven \
        "put Maven ${MAVEN_VERSION%.*} or newer on the PATH, or set DISCOVERY_MAVEN_MIRROR to a mirror"
}

# Runs Maven with warnings, errors and test results as the only output, and writes its progress to the
# descriptor PROGRESS_FD. Independent modules are built in parallel, with 1.5 threads for each core,
# because tests often wait.
maven() {
    local log=-Dorg.slf4j.simpleLogger each
    local levels=$log.defaultLogLevel=warn
    for each in plugin.surefire cli.event cli.transfer; do
        levels+=" $log.log.org.apache.maven.$each=info"
    done
    # The build takes seconds: too short to benefit from the optimising compiler of the JVM.
    local short='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:InitialRAMPercentage=6 -XX:MetaspaceSize=256m'
    # Allow what Maven's libraries do, to avoid warnings of this JDK.
    local libraries='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow'
    JAVA_HOME=$JAVA25_HOME PATH=$JAVA25_HOME/bin:$PATH \
        MAVEN_OPTS="$short $libraries ${MAVEN_OPTS:-} $levels" mvn -B -T 1.5C "-Dstart.caches=$START_CACHES" "$@" 2>&1 |
        show_progress $PROGRESS_MIN_SECONDS $PROGRESS_MAX_SECONDS
    return "${PIPESTATUS[0]}"
}

# Copies Maven's output, but turns its information into progress. That has whole lines on a terminal, too,
# because ./test prints results between them.
show_progress() { # min-seconds max-seconds
    local module='^\[INFO\] Building (discovery: )?(.*[^ ]) [^ ]+ +\[([0-9]+)/([0-9]+)\]$'
    local line part='' state='reading the modules' shown='' files=0 downloading='' begun=$SECONDS last=$SECONDS text
    while :; do
        if IFS= read -r -t 1 line; then
            line=$part$line part=
            case $line in
                '[INFO] Running '* | '[INFO] Tests run: '*) printf '%s\n' "$line" ;;
                '[INFO] Downloading from '*)
                    [ -n "$downloading" ] ||
                        progress "Maven is downloading plugins and dependencies; it keeps them for later builds."
                    downloading=yes
                    ;;
                '[INFO] Downloaded from '*) files=$((files + 1)) ;;
                '[INFO]'* | *'[INFO] Scanning for projects...')
                    [[ ! $line =~ $module ]] || state="module ${BASH_REMATCH[3]} of ${BASH_REMATCH[4]} (${BASH_REMATCH[2]})"
                    ;;
                *) printf '%s\n' "$line" ;;
            esac
        elif [ $? -gt 128 ]; then
            # The timeout may come in the middle of a line.
            part+=$line
        else
            printf '%s' "$part$line"
            return
        fi
        text=$state${downloading:+, downloaded files: $files}
        if [[ $((SECONDS - last)) -ge $2 || ($text != "$shown" && $((SECONDS - last)) -ge $1) ]]; then
            progress "Building for $((SECONDS - begun)) s: $text"
            shown=$text last=$SECONDS
        fi
    done
}

progress() { printf '%s\n' "$1" >&"${PROGRESS_FD:-2}"; }
