# shellcheck shell=sh disable=SC2034,SC2154
# The launcher of a checkout sources this script. It builds the parts that the command needs, if their sources have changed,
# and sets "app", "broker" or "testkit" to the directory of each. It needs a JDK and Maven.
#
# Maven overwrites its output, so each build is copied to a directory of its own, whose jars never change:
#   target/builds/PART/ID/lib      the jars
#   target/builds/PART/ID/users    one file for each process that uses them, named by its id
#   target/builds/PART/current     the ID of the latest build, and then the POMs that existed; as old as that build's start

# poms: prints the POMs of the modules that the part may contain. The working directory must be the checkout.
poms() {
    for pom in pom.xml */pom.xml */*/pom.xml harness/*/*/pom.xml; do
        case $part:$pom in
            *:pom.xml | broker:target-broker/*) ;;
            broker:* | *:target-broker/* | sunder:harness/testkit/*) continue ;;
        esac
        [ ! -f "$pom" ] || printf '%s\n' "$pom"
    done
}

# is_current: succeeds if no module has been changed, added or removed since the part was built.
is_current() (
    cd "$home" && [ -f "$builds/current" ] && read -r id <"$builds/current" && [ -d "$builds/$id/lib" ] || exit 1
    list=$(poms)
    [ "$list" = "$(sed 1d "$builds/current")" ] || exit 1
    IFS='
'
    for pom in $list; do
        set -- "$@" "./$pom" "./${pom%pom.xml}src/main"
    done
    [ -z "$(find "$@" -newer "$builds/current" 2>/dev/null)" ]
)

# is_alive PID: another user's process cannot be signalled.
is_alive() { kill -0 "$1" 2>/dev/null || [ -d "/proc/$1" ]; }

# is_used DIRECTORY: succeeds if a running process uses the build. Forgets the processes that have exited.
is_used() {
    unused=1
    for user in "$1"/users/*; do
        [ -f "$user" ] || continue
        if is_alive "${user##*/}"; then unused=0; else rm -f "$user" 2>/dev/null; fi
    done
    return "$unused"
}

# Only one build runs at a time. A lock whose owner has exited is ignored.
acquire_lock() {
    lock=$home/target/sunder-build.lock
    tries=0
    until mkdir "$lock" 2>/dev/null; do
        owner=$(cat "$lock/pid" 2>/dev/null)
        if [ -n "$owner" ] && ! is_alive "$owner"; then
            rm -rf "$lock"
            continue
        fi
        # The lock may just have been released. If a second attempt fails too, the directory is not writable.
        if [ ! -d "$lock" ]; then
            mkdir "$lock" 2>/dev/null && break
            [ -d "$lock" ] || fail "cannot write to $home/target; is the disk full?"
        fi
        [ "$tries" -gt 0 ] || printf 'sunder: waiting for another build (process %s)\n' "${owner:-?}" >&2
        tries=$((tries + 1))
        [ "$tries" -lt 900 ] || fail "another build has held $lock for 15 minutes; remove it if no build is running"
        sleep 1
    done
    printf '%s' "$$" >"$lock/pid"
    trap 'rm -rf "$lock"' EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
}

# build: builds the module and those on which it depends, and removes the earlier builds that no process uses.
build() {
    mvn=$(command -v mvn) || fail "$name must be built first, but there is no mvn on the PATH; install Maven 3.10 or later"
    log=$home/target/sunder-build.log output=$home/$module/target/$part
    printf 'sunder: building %s (first use, or changed sources); the log is %s\n' "$name" "$log" >&2
    started=$(date +%s)
    id=$started-$$
    { mkdir -p "$builds" && (echo "$id" && cd "$home" && poms) >"$builds/next"; } || fail "cannot write to $builds"
    # Jars of an earlier build may have other names, and would stay on the class path.
    rm -rf "$output"
    # The pipeline prints one line per module. It hides the exit code, so a failure removes the file "next".
    { "$mvn" -B -ntp -pl "$module" -f "$home/pom.xml" -am -Dmaven.test.skip=true package 2>&1 </dev/null || rm "$builds/next"; } |
        tee "$log" | sed -n 's/^\[INFO\] Building \(.*\) [0-9][^ ]*  *\[\([0-9]*\/[0-9]*\)\]$/sunder:   [\2] \1/p' >&2
    if [ ! -f "$builds/next" ]; then
        grep -E '^\[ERROR\]' "$log" | head -n 20 >&2
        fail "the build failed; see $log"
    fi
    (cd "$builds" && mkdir -p "$id/users" && cp -R "$output/lib" "$id" && mv -f next current) || fail "cannot write to $builds"
    for old in "$builds"/*/; do
        [ "$old" = "$builds/$id/" ] || is_used "$old" || rm -rf "$old"
    done
    printf 'sunder: built in %s s\n' "$(($(date +%s) - started))" >&2
}

# use NAME PART MODULE PID: sets "directory" to an up-to-date build of the part, which is kept until that process has exited.
use() {
    name=$1 part=$2 module=$3 builds=$home/target/builds/$2 directory=
    if is_current; then
        :
    elif mkdir -p "$home/target" 2>/dev/null && [ -w "$home/target" ] && [ -w "$home/harness" ]; then
        acquire_lock
        is_current || build
        rm -rf "$lock"
        trap - EXIT INT TERM
    elif [ -f "$builds/current" ]; then
        printf "sunder: the sources are newer than the build, but %s is not writable; running the old build\n" "$home" >&2
    else
        fail "$name must be built first, but $home is not writable; build it as a user with write access"
    fi
    # If another build has finished meanwhile, it may have removed this one.
    while read -r id <"$builds/current" && [ "$directory" != "$builds/$id" ]; do
        directory=$builds/$id
        is_used "$directory"
        true 2>/dev/null >"$directory/users/$4" # fails in a read-only checkout
    done
    [ -d "$directory/lib" ] || fail "$builds is damaged; remove it and try again"
}

if [ "${1:-}" = broker ]; then
    [ "$*" = "broker --build" ] && pid=$PPID || pid=$$
    use "the built-in broker" broker target-broker "$pid"
    broker=$directory
    return
fi
use Sunder sunder harness/distribution "$$"
app=$directory
# The test kit adds two commands, and mutants of Kafka as defects.
case " $* " in *" selftest "* | *" bench "* | *" --defect"*)
    if [ -f "$home/harness/extensions/pom.xml" ]; then
        use "the test kit" testkit harness/testkit "$$"
        testkit=$directory
    elif [ "$1" = selftest ] || [ "$1" = bench ]; then
        printf "sunder: the command '%s' needs the extensions, but there is no harness/extensions\n" "$1" >&2
        exit 254
    fi
    ;;
esac
