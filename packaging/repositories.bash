# The repositories for apt and dnf in a published directory. Source it after signing.bash. The caller sets $version,
# and writes into $work/contents a line for each architecture, with a digest of what its package is made from.
# shellcheck shell=bash disable=SC2154 # $out, $url, $work and $key are set by open_directory and choose_key

# Indexes that stay available by their digest, for clients and caches that have an older InRelease.
readonly KEPT_INDEXES=10

# Returns whether the version is published with other content for one of the architectures.
taken() { # version
    awk -v version="$1" 'NR == FNR { wanted[$1] = $2; next }
        $1 "" == version && $2 in wanted && wanted[$2] != $3 { found = 1 } END { exit !found }' \
        "$work/contents" "$out/versions"
}

record_version() {
    sed "s/^/$version /" "$work/contents" | sort -uV - "$out/versions" | replace "$out/versions"
}

index_apt() (
    local suite=dists/stable architectures architecture index
    local digests=(-o APT::FTPArchive::MD5=false -o APT::FTPArchive::SHA1=false -o APT::FTPArchive::SHA512=false)
    cd "$out/apt" || exit
    architectures=$(find pool -name '*.deb' | sed 's/.*_//; s/\.deb$//' | sort -u | xargs)
    for architecture in $architectures; do
        index=$suite/main/binary-$architecture/Packages
        mkdir -p "${index%/*}"
        apt-ftparchive "${digests[@]}" --arch "$architecture" packages pool >"$work/Packages"
        gzip -9n <"$work/Packages" | replace "$index.gz"
        replace "$index" <"$work/Packages"
    done
    # apt-ftparchive would list the previous Release in the new one. apt reads InRelease.
    rm -f "$suite/Release" "$suite/Release.gpg"
    apt-ftparchive "${digests[@]}" -o APT::FTPArchive::DoByHash=true -o APT::FTPArchive::By-Hash-Keep=$KEPT_INDEXES \
        -o APT::FTPArchive::Release::Acquire-By-Hash=yes \
        -o APT::FTPArchive::Release::Origin=discovery -o APT::FTPArchive::Release::Label=discovery \
        -o APT::FTPArchive::Release::Suite=stable -o APT::FTPArchive::Release::Codename=stable \
        -o APT::FTPArchive::Release::Components=main -o APT::FTPArchive::Release::Architectures="$architectures" \
        release "$suite" >"$work/Release"
    sign --clearsign <"$work/Release" >"$work/InRelease"
    sign --detach-sign <"$work/Release" >"$work/Release.gpg"
    mv -f "$work/Release.gpg" "$work/Release" "$work/InRelease" "$suite/"
)

update_apt() {
    index_apt
    # The key is part of the source, so that a client needs one file and trusts the key for nothing else.
    replace "$out/discovery.sources" <<T
Types: deb
URIs: $url/apt
Suites: stable
Components: main
Signed-By:
$(sed 's/^$/./; s/^/ /' "$out/discovery.asc")
T
    say "Version $version for apt: $out/discovery.sources"
}

# Signs a package in $work, and moves it into the repository.
add_rpm() { # file
    rpmsign --resign --define "__gpg $(command -v gpg)" --define "_gpg_name $key" \
        --define '_gpg_digest_algo sha256' "$1" >"$work/log" 2>&1 8<&- ||
        fail "rpmsign could not sign with the key $key: $(<"$work/log")"
    mv "$1" "$out/rpm/"
}

update_rpm() {
    createrepo_c --quiet --no-database --checksum sha256 --retain-old-md $KEPT_INDEXES "$out/rpm"
    sign --detach-sign <"$out/rpm/repodata/repomd.xml" >"$work/repomd.xml.asc"
    mv -f "$work/repomd.xml.asc" "$out/rpm/repodata/"
    replace "$out/discovery.repo" <<T
[discovery]
name=discovery
baseurl=$url/rpm
gpgkey=$url/discovery.asc
gpgcheck=1
repo_gpgcheck=1
metadata_expire=5m
skip_if_unavailable=1
T
    say "Version $version for dnf: $out/discovery.repo"
}
