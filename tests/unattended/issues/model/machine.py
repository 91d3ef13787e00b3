"""One machine of a team: a daemon with a clone of its own, which can be killed, suspended or lost."""

from contextlib import suppress

import psutil
import tomlkit

from unattended.issues.model.daemon import Daemon

AGENT = r"""
cat > "$1/task-$POSTROOM_RUN"
ls > "$1/files-$POSTROOM_RUN"
echo begun > "$POSTROOM_RUN"
exec 3<> "/dev/tcp/127.0.0.1/$2"
printf 'GET /agent/%s HTTP/1.0\r\n\r\n' "$POSTROOM_RUN" >&3
cat <&3 > /dev/null
touch $(grep -o 'word[0-9]*x' "$1/task-$POSTROOM_RUN")
echo finished > "$POSTROOM_RUN"
echo Done.
"""
"""Notes what it starts from. Its work is a file named after its run, and one for each request in its task."""


class Machine(Daemon):
    state = "up"
    """Or `killed` (only the daemon), `suspended` or `lost`."""

    @property
    def name(self):
        return self.data.name

    def configure(self, hosted, url):
        super().configure(hosted, url)
        file = self.data / "postroom.toml"
        settings = tomlkit.parse(file.read_text()).unwrap()
        [runner] = settings["runner"]
        runner["arguments"][1] = AGENT
        runner |= {"name": self.name, "at_once": 1}
        runner.pop("check_merge", None)
        file.write_text(tomlkit.dumps(settings))
        (self.data / "machine-id").write_text(self.name)

    def vanish(self, state):
        self.state = state
        if state == "killed":
            self.kill()
            return
        self._frozen = self._freeze()
        # The server would end an open transaction after half a minute.
        self.sql(f"""
            select pg_terminate_backend(pid) from pg_stat_activity
            where application_name like 'postroom {self.process.pid} %' and state <> 'idle'
        """)
        if state == "lost":
            self._signal_frozen(psutil.Process.kill)

    def come_back(self):
        if self.state == "suspended":
            self.state = "up"
            self._signal_frozen(psutil.Process.resume)
        elif self.state == "killed":
            self.state = "up"
            self.is_killed = False  # its leases end with time alone
            self.start()

    def has_run(self):
        return any(self.data.glob("runs/*.started"))

    def is_pushing(self):
        for process in self.process.children(recursive=True) if self.state == "up" else ():
            with suppress(psutil.NoSuchProcess):
                if "push" in process.cmdline():
                    return True
        return False

    def close(self):
        self._frozen = self._freeze()
        self._signal_frozen(psutil.Process.kill)
        super().close()

    def _freeze(self):
        """Stop all of the machine's processes, also those that are started meanwhile, and return them."""
        frozen = set()
        while new := self._processes() - frozen:
            for process in new:
                with suppress(psutil.NoSuchProcess):
                    process.suspend()
            frozen |= new
        return frozen

    def _processes(self):
        roots = {self.process} if self.process else set()
        for process in psutil.process_iter():
            with suppress(psutil.Error):
                if process.environ().get("POSTROOM_DATA") == str(self.data):  # a supervisor outlives its daemon
                    roots.add(process)
        processes = set(roots)
        for root in roots:
            with suppress(psutil.NoSuchProcess):
                processes.update(root.children(recursive=True))
        return processes

    def _signal_frozen(self, send):
        for process in self._frozen:
            with suppress(psutil.NoSuchProcess):
                send(process)
