# Finds the project's own files. Sourced from the project's folder.

# scripts_of SUFFIX INTERPRETERS: the files with this suffix, and the programs whose first line names one of the interpreters.
scripts_of() {
    local file first
    find . \( -name '.?*' ! -name .ci -o -path ./dist \) -prune -o -type f \( -name "*$1" -o -perm -100 \) -print | LC_ALL=C sort |
        while IFS= read -r file; do
            IFS= read -r first <"$file" || true
            if [[ $file == *"$1" || $first =~ ^#!.*[/\ ]($2)$ ]]; then echo "${file#./}"; fi
        done
}
