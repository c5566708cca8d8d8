#!/bin/sh
# node-seaweedfs 1.4.0 (SeaweedFS client for Node.js) checks the response status only for 404. An upload that the volume server rejects,
# e.g. because a replica write failed (500), is reported as stored, and when a read fails (503) the error text is returned as the file
# content. Applications must read back what they wrote and compare lengths or digests.
#
# Seen: write: resolved with 3,01637037d6; read: resolved with {"error":"disk is offline"}
# Needs Node.js with npm. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund node-seaweedfs@1.4.0 >/dev/null
cat > refused.js <<'JAVASCRIPT'
const http = require("http");
const Client = require("node-seaweedfs");

const server = http.createServer((request, response) => {
  const here = "127.0.0.1:" + server.address().port;
  const answer = (status, body) => response.writeHead(status, {"Content-Type": "application/json"}).end(JSON.stringify(body));
  request.resume().on("end", () => {
    if (request.url.startsWith("/dir/assign")) answer(200, {fid: "3,01637037d6", url: here, publicUrl: here, count: 1});
    else if (request.url.startsWith("/dir/lookup")) answer(200, {volumeId: "3", locations: [{url: here, publicUrl: here}]});
    else if (request.method === "POST") answer(500, {error: "a copy could not be written"});
    else answer(503, {error: "disk is offline"});
  });
});

const outcome = (promise) => promise.then((value) => "resolved with " + value, (reason) => "rejected with " + reason);

server.listen(0, "127.0.0.1", async () => {
  const client = new Client({server: "127.0.0.1", port: server.address().port});
  const written = await outcome(client.write(Buffer.from("hello")).then((stored) => stored.fid));
  const read = await outcome(client.read("3,01637037d6"));
  console.log(`write: ${written}; read: ${read}`);
  process.exit(written === "resolved with 3,01637037d6" && read === 'resolved with {"error":"disk is offline"}' ? 0 : 1);
});
JAVASCRIPT
node refused.js
