"""`acp_agent.py SCRIPT`: an agent that speaks ACP. At each prompt it executes the Python in SCRIPT."""

import json
import os
import subprocess
import sys
import time
from pathlib import Path


def send(**message):
    print(json.dumps({"jsonrpc": "2.0", **message}), flush=True)


def update(kind, **fields):
    send(method="session/update", params={"sessionId": "s1", "update": {"sessionUpdate": kind, **fields}})


def say(*chunks):
    for text in chunks:
        update("agent_message_chunk", content={"type": "text", "text": text})


def run(command):
    """Ask for permission, and return whether the command was run."""
    call = {"toolCallId": f"{time.time_ns()}", "kind": "execute", "title": "Work", "rawInput": {"command": command}}
    options = [
        {"optionId": kind, "kind": kind}
        for kind in ("allow_always", "allow_once", os.environ.get("REJECTS", "reject_once"))
    ]
    send(id="p", method="session/request_permission", params={"toolCall": call, "options": options})
    if json.loads(input())["result"]["outcome"]["optionId"] != "allow_once":
        return False
    output = subprocess.run(command, shell=True, stdout=subprocess.PIPE, text=True).stdout
    content = [{"type": "content", "content": {"type": "text", "text": output}}]
    update("tool_call_update", toolCallId=call["toolCallId"], status="completed", content=content)
    return True


for line in sys.stdin:
    request = json.loads(line)
    answer = {"result": {"stopReason": "end_turn", "usage": {"inputTokens": 5, "outputTokens": 2, "totalTokens": 9}}}
    match request["method"]:
        case "initialize":
            ways = {"load": {"loadSession": True}, "resume": {"sessionCapabilities": {"resume": {}}}, "none": {}}
            answer = {"result": {"protocolVersion": 1, "agentCapabilities": ways[os.environ.get("RESUMES", "load")]}}
        case "session/resume":
            answer = {"result": {}}
        case "session/new":
            answer = {"result": {"sessionId": "s1"}}
        case "session/load":
            send(id=request["id"], result={})
            say("Error: this is only the history")
            continue
        case "session/prompt":
            prompt = request["params"]["prompt"][0]["text"]
            exec(Path(sys.argv[1]).read_text())
    send(id=request["id"], **answer)
