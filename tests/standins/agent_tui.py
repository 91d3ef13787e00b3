"""A stand-in for an agent's terminal program that behaves like Claude Code.

It shows a long paste as a placeholder, takes an Enter that comes too soon for a line of the paste, asks for permission
in a dialog that any key answers, and works with a spinner. What is sent or answered is written to a log, as lines of
JSON. The FIFO takes objects of JSON, whose values replace the attributes of `Tui`.

Usage: agent_tui.py LOG FIFO [ATTRIBUTES]
"""

import codecs
import json
import os
import select
import subprocess
import sys
import termios
import time
import tty

TOO_SOON_S = 0.12
START, END = "\x1b[200~", "\x1b[201~"


class Tui:
    def __init__(self, log: str, attributes: str = "{}") -> None:
        self.log = log
        self.decoder = codecs.getincrementaldecoder("utf-8")("replace")
        self.unread = ""
        self.pasted_at = 0.0
        self.pastes: dict[str, str] = {}
        self.draft = ""
        self.transcript: list[str] = ["Welcome to the stand-in"]
        self.question = "Do you want to proceed?"
        self.model = ""  # a command that gets each prompt
        self.working = self.dialog = self.starting = self.deaf = self.ended = False
        vars(self).update(json.loads(attributes))

    def note(self, **fact: str) -> None:
        with open(self.log, "a", encoding="utf-8") as file:
            file.write(json.dumps({"at": time.monotonic(), **fact}) + "\n")

    def run(self, fifo: str) -> None:
        orders = os.open(fifo, os.O_RDWR | os.O_NONBLOCK)
        before = termios.tcgetattr(0)
        tty.setraw(0)
        self.write("\x1b[?1049h")
        while not self.ended:
            self.draw()
            readable, _, _ = select.select([orders] if self.deaf else [0, orders], [], [])
            if orders in readable:
                for order in os.read(orders, 4096).decode().splitlines():
                    vars(self).update(json.loads(order))
                    self.draw()
                    self.note(obeyed=order)
            if 0 in readable:
                self.take(self.unread + self.decoder.decode(os.read(0, 65536)))
        self.write("\x1b[?2004l\x1b[?1049l")
        termios.tcsetattr(0, termios.TCSADRAIN, before)

    def take(self, text: str) -> None:
        """Take what was typed, up to a paste that has not ended yet."""
        while text and not (text.startswith(START) and END not in text) and not START.startswith(text):
            if text.startswith(START):
                pasted, _, text = text.removeprefix(START).partition(END)
                self.paste(pasted.replace("\r", "\n"))
            else:
                self.key(text[0])
                text = text[1:]
        self.unread = text

    def paste(self, text: str) -> None:
        if self.dialog or self.starting:
            return self.note(dropped=text)
        lines = text.count("\n") + 1
        if lines > 3 or len(text) > 400:
            name = f"[Pasted text #{len(self.pastes) + 1} +{lines} lines]"
            self.pastes[name] = text
            text = name
        self.draft += text
        self.pasted_at = time.monotonic()
        return None

    def key(self, key: str) -> None:
        if self.dialog:
            self.dialog = False
            self.note(answered=key)
        elif key != "\r":
            self.draft += key
            if key < " ":
                self.note(control=key)
        elif time.monotonic() - self.pasted_at < TOO_SOON_S:
            self.draft += "\n"
            self.note(too_soon=key)
        else:
            sent = self.draft
            for name, paste in self.pastes.items():
                sent = sent.replace(name, paste)
            self.transcript.append(f"❯ {self.draft}")
            self.draft = ""
            self.note(sent=sent)
            if self.model:
                self.work(sent)

    def work(self, prompt: str) -> None:
        self.working = True
        self.draw()
        subprocess.run([self.model, prompt], stdin=subprocess.DEVNULL, check=True)
        self.working = False

    def rows(self, columns: int, height: int) -> list[str]:
        rule = "─" * columns
        if self.starting:
            below = ["Starting…"]
        elif self.dialog:
            below = [rule, self.question, "❯ 1. Yes", "  2. No", "Esc to cancel"]
        else:
            first, *more = self.draft.split("\n") if self.draft else ['\x1b[2mTry "fix the tests"\x1b[22m']
            spinner = ["✻ Thinking… (3s · esc to interrupt)"] if self.working else []
            below = [*spinner, "", rule, f"❯ {first}", *(f"  {line}" for line in more), rule, "  ? for shortcuts"]
        rows: list[str] = []
        for line in [*"\n".join(self.transcript).split("\n"), *below]:
            width = columns if "\x1b" not in line else len(line)
            rows += [line[place : place + width] for place in range(0, max(len(line), 1), width)]
        return rows[-height:]

    def draw(self) -> None:
        rows = self.rows(*os.get_terminal_size())
        self.write(("" if self.starting else "\x1b[?2004h") + "\x1b[?25l\x1b[H\x1b[2J" + "\r\n".join(rows))

    def write(self, text: str) -> None:
        data = text.encode()
        while data:
            data = data[os.write(1, data) :]


if __name__ == "__main__":
    log, fifo, *attributes = sys.argv[1:]
    Tui(log, *attributes).run(fifo)
