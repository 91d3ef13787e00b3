// Appends a run's mail to the result of each tool call, and prints the steps of subagents, which opencode leaves out.
// It imports no package, because opencode would have to install that.

import http from "node:http"

const ROOM = 200_000
const TIMEOUT_MS = 30_000
const subagents = new Set()

async function fetchMail(call) {
  const { POSTROOM_URL, POSTROOM_TOKEN, POSTROOM_PROPOSALS } = process.env
  const body = JSON.stringify({ call, proposals: Number(POSTROOM_PROPOSALS), room: ROOM })
  const options = {
    socketPath: POSTROOM_URL.slice("unix:".length),
    method: "POST",
    path: "/v1/hooks/mail",
    headers: { authorization: `Bearer ${POSTROOM_TOKEN}`, "content-length": Buffer.byteLength(body) },
    agent: false,
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }
  const answer = await new Promise((resolve, reject) => {
    const request = http.request(options, (response) => {
      const parts = []
      response.on("data", (part) => parts.push(part))
      response.on("error", reject)
      response.on("end", () => resolve(Buffer.concat(parts).toString()))
    })
    request.on("error", reject)
    request.end(body)
  })
  return JSON.parse(answer).text
}

export const PostroomMail = async ({ client }) => ({
  event: async ({ event: { type, properties } }) => {
    if (process.env.POSTROOM_NESTED) return
    if (type.startsWith("session.") && properties.info?.parentID) subagents.add(properties.info.id)
    const { part } = properties
    if (type === "message.part.updated" && part.type.startsWith("step-") && subagents.has(part.sessionID))
      process.stdout.write(`${JSON.stringify({ type: "subagent_step", part })}\n`)
  },
  "tool.execute.after": async ({ sessionID, callID }, result) => {
    // The result of an MCP tool has no `output` yet, and is truncated after this hook.
    if (process.env.POSTROOM_NESTED || typeof result?.output !== "string") return
    const session = await client.session.get({ path: { id: sessionID } }).catch(() => ({}))
    if (!session.data || session.data.parentID) return // a subagent would keep the mail to itself
    const mail = await fetchMail(callID).catch(() => "") // an error would replace the tool's result
    if (mail) result.output += `\n\n${mail}`
  },
  // An opencode that the agent starts inherits this plugin.
  "shell.env": async (_, { env }) => {
    env.POSTROOM_NESTED = "1"
  },
})
