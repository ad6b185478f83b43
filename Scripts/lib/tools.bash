# The tools of tests and checks: their versions, and how they are installed. Sourced; it puts them first into the PATH.

TOOLS=${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/interlock/tools
PATH=$TOOLS/bin:$PATH

# The status of a script that cannot run on this machine, as in Automake.
SKIPPED=77

has() { command -v "$1" >/dev/null 2>&1; }

# skip REASON: ends the script. .ci/run repeats such lines at its end.
skip() {
    echo "skipped: $1" >&2
    exit "$SKIPPED"
}

# conda_package_of PROGRAM
conda_package_of() {
    case $1 in
    actionlint) echo actionlint=1.7.12 ;;
    coredns) echo coredns=1.8.4 ;;
    etcd) echo etcd=3.4.16 ;;
    go) echo go-nocgo=1.26.3 ;;
    helm) echo kubernetes-helm=4.2.0 ;;
    kind) echo kubernetes-kind=0.31.0 ;;
    kubectl) echo kubernetes-client=1.34.3 ;;
    minio) echo minio-server=2025.01.20.14.49.07 ;;
    node) echo nodejs=26.10.0 ;;
    shellcheck) echo shellcheck=0.11.0 ;;
    esac
}

# conda_install NAME=VERSION: installs a package of conda-forge once, and prints the folder with its programs.
conda_install() (
    prefix=$TOOLS/${1/=/-}
    if [ ! -e "$prefix/installed" ]; then
        mkdir -p "$TOOLS"
        # One at a time, because all share micromamba's cache.
        if has flock; then exec 9>"$TOOLS/lock" && flock 9; fi
    fi
    if [ ! -e "$prefix/installed" ]; then
        echo "installing $1 from conda-forge" >&2
        rm -rf "$prefix"
        if ! micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge "$1" >&2; then
            echo "error: micromamba could not install $1 from conda-forge; check the version and the network" >&2
            exit 1
        fi
        touch "$prefix/installed"
    fi
    echo "$prefix/bin"
)

# install_tools PROGRAM…: without micromamba it does nothing, and the machine's own programs count.
install_tools() {
    local program folder
    has micromamba || return 0
    mkdir -p "$TOOLS/bin"
    for program in "$@"; do
        folder=$(conda_install "$(conda_package_of "$program")") || return 1
        # Only this program, because the folder also has those of its dependencies, such as openssl.
        [ "$TOOLS/bin/$program" -ef "$folder/$program" ] || ln -sf "$folder/$program" "$TOOLS/bin/$program"
    done
    hash -r
}

# python_install NAME REQUIREMENTS: installs a file of pinned packages once, and prints the folder with their programs.
python_install() (
    prefix=$TOOLS/$1-$(cksum <"$2" | cut -d ' ' -f 1)
    if [ ! -e "$prefix/installed" ]; then
        echo "installing the Python packages of $2" >&2
        if ! { python3 -m venv --clear "$prefix" && "$prefix/bin/pip" install --quiet --requirement "$2"; } >&2; then
            echo "error: the Python packages of $2 could not be installed; check the network, and that python3 has venv" >&2
            exit 1
        fi
        touch "$prefix/installed"
    fi
    echo "$prefix/bin"
)

# apt_get ARGUMENT…: as root. It waits for another installation, and prints only what went wrong.
apt_get() {
    local output command=(env DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=600 -o APT::Sandbox::User=root)
    if [ "$(id -u)" -ne 0 ]; then command=(sudo "${command[@]}"); fi
    # The lists of a new machine may be missing or old.
    if output=$("${command[@]}" "$@" 2>&1 || { "${command[@]}" update 2>&1 && "${command[@]}" "$@" 2>&1; }); then return; fi
    tail -n 20 <<<"$output" >&2
    return 1
}
