// An OpenID Connect provider with its own login pages that accepts any user name and password.
import { execFileSync } from 'node:child_process';
import Provider from 'oidc-provider';

const HOST = '127.0.0.1';
const CLIENT = 'kelp-console';
export const SECRET = 'a secret: 100%';

/** The settings of the console for the provider at a port. */
export const settings = port => `[console.login.staff]
title = "Staff ID"
issuer = "http://${HOST}:${port}"
client_id = "${CLIENT}"
client_secret = "${SECRET}"
role = "arn:aws:iam::000000000000:role/people"
`;

/** Registers the provider in the cluster and creates a role for its users. */
export function trust(port, server) {
  const iam = (action, parameters) => execFileSync('curl', ['-sSf', '--aws-sigv4', 'aws:amz:us-east-1:iam', '--user', `${server.key}:${server.secret}`,
    '--data', new URLSearchParams({ Action: action, Version: '2010-05-08', ...parameters }).toString(), server.s3]);
  iam('CreateOpenIDConnectProvider', { Url: `http://${HOST}:${port}`, 'ClientIDList.member.1': CLIENT });
  iam('CreateRole', { RoleName: 'people', AssumeRolePolicyDocument: JSON.stringify({ Version: '2012-10-17', Statement: [{
    Effect: 'Allow', Action: 'sts:AssumeRoleWithWebIdentity',
    Principal: { Federated: `arn:aws:iam::000000000000:oidc-provider/${HOST}:${port}` } }] }) });
  iam('AttachRolePolicy', { RoleName: 'people', PolicyArn: 'arn:aws:iam::aws:policy/AmazonS3FullAccess' });
}

/** Starts it. Tokens expire after a second, forcing the console to renew them. @returns the blocked user names, and a function */
export async function startProvider(port, redirects) {
  const gone = new Set();
  const provider = new Provider(`http://${HOST}:${port}`, {
    clients: [{ client_id: CLIENT, client_secret: SECRET, redirect_uris: redirects, grant_types: ['authorization_code', 'refresh_token'] }],
    claims: { openid: ['sub'], profile: ['preferred_username'] },
    conformIdTokenClaims: false,
    findAccount: (_, name) => gone.has(name) ? undefined : { accountId: name, claims: () => ({ sub: name, preferred_username: name }) },
    issueRefreshToken: () => true,
    ttl: { IdToken: 1 },
    cookies: { keys: ['for this test'] },
  });
  const server = await new Promise(done => { const listening = provider.listen(port, HOST, () => done(listening)); });
  return { gone, stop: () => { server.closeAllConnections(); server.close(); } };
}
