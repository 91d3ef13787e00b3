# The hook for `go test`. The positional parameters are its arguments.

for word; do
    case "${word#-}" in
        json | -json | c | args | list | list=* | fuzz | fuzz=* | C | C=*) [ "$word" = "${word#-}" ] || exec go test "$@" ;;
    esac
done

profile=
option=
for word; do
    shift
    case "$option=$word" in
        -coverprofile=* | --coverprofile=*) profile=$word ;;
        =-coverprofile=* | =--coverprofile=*) profile=${word#*=} ;;
    esac
    if [ -n "$option" ]; then # this is its value
        option=
    else
        case "$word" in
            -failfast | -failfast=*) ! $postroom_keeps_going || continue ;;
            -*=* | -v | -x | -a | -race | -short | -cover | -trimpath | -benchmem | -fullpath | -asan | -msan) ;;
            -*) option=$word ;;
            *) ! $postroom_selects || continue ;; # a package
        esac
    fi
    set -- "$@" "$word"
done

if $postroom_selects; then # a file does not compile without the rest of its package
    count=$#
    while IFS= read -r package; do
        if go list "$package" >/dev/null 2>&1; then # else it is in another module
            set -- "$@" "$package"
        fi
    done <"$postroom_watch/go-packages"
    [ $# -gt "$count" ] || exit 0
    set -- -count=1 "$@"
fi

if [ -d "$postroom_watch/coverage" ]; then
    set -- -coverpkg=./... -coverprofile="$postroom_watch/coverage/$$.out" "$@"
    after_run() { [ -z "$profile" ] || cp "$profile" "$postroom_watch/coverage/$$.out"; }
fi
record_and_exit '^--- FAIL' go test -v "$@"
