# shellcheck shell=bash
# Functions shared by .ci/run and .ci/nightly.
#
# A missing tool is a failure, so that a skipped test is never mistaken for a passed one. SUNDER_CI_SKIP lists the tools that
# may be missing, separated by commas: docker, podman, toxiproxy, kcat, faketime, browser, shells, clients, gradle,
# actionlint, postgres, mkdocs, wire.
skipped=()

# skip TOOL: exits with a failure, unless SUNDER_CI_SKIP allows the tool to be missing.
skip() {
    case ",${SUNDER_CI_SKIP:-}," in
        *",$1,"*) skipped+=("$1") ;;
        *)
            echo "FAILED: $1 is not available, see above; SUNDER_CI_SKIP=$1 continues without it" >&2
            exit 1
            ;;
    esac
}

# need TOOL...: installs the tools, and exports the variables through which tests find them.
need() {
    local tool path
    for tool in "$@"; do
        case $tool in
            toxiproxy) path=${SUNDER_TOXIPROXY:-$(.ci/toxiproxy)} && export SUNDER_TOXIPROXY=$path ;;
            clients) path=$(.ci/clients) && export SUNDER_CLIENTS=$path KFAKE=$path/bin/kfake ;;
            gradle | actionlint) path=$(".ci/$tool") && PATH=$PATH:$(dirname "$path") ;;
            *) .ci/install "$tool" ;;
        esac || skip "$tool"
    done
}

# is_skipped TOOL
is_skipped() { [[ " ${skipped[*]:-} " = *" $1 "* ]]; }

# with_tool TOOL SCRIPT...: runs a script that exits with 75 if the tool is unavailable.
with_tool() {
    local code=0
    "${@:2}" || code=$?
    case $code in
        0) ;;
        75) skip "$1" ;;
        *) exit "$code" ;;
    esac
}

# with_docker TARGETS COMMAND...: runs the command through .ci/docker, with locally built images.
with_docker() { with_tool docker .ci/docker "$@"; }

# as_user docker|podman TARGETS COMMAND...: runs the command through .ci/as-user, without root and with a registry.
as_user() { with_tool "$1" .ci/as-user "$@"; }

# report_skipped
report_skipped() {
    local tool
    for tool in ${skipped[@]+"${skipped[@]}"}; do
        echo "SKIPPED: the tests that need $tool"
    done
}
