// The AWS SDK for JavaScript at its defaults: objects, an upload in parts, signed URLs.
import { CreateBucketCommand, DeleteBucketCommand, DeleteObjectsCommand, GetObjectCommand, HeadObjectCommand, ListObjectsV2Command,
  PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
import { Upload } from '@aws-sdk/lib-storage';
import { getSignedUrl } from '@aws-sdk/s3-request-presigner';
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';

const s3 = new S3Client({ forcePathStyle: true });
const Bucket = 'node';
await s3.send(new CreateBucketCommand({ Bucket }));
await s3.send(new PutObjectCommand({ Bucket, Key: 'a b/ü+', Body: 'hello' }));
const got = await s3.send(new GetObjectCommand({ Bucket, Key: 'a b/ü+' }));
assert.equal(await got.Body.transformToString(), 'hello');

const large = Buffer.alloc(12_000_000, 'x');
await new Upload({ client: s3, params: { Bucket, Key: 'large', Body: Readable.from([large]) } }).done();
const head = await s3.send(new HeadObjectCommand({ Bucket, Key: 'large' }));
assert.equal(head.ContentLength, large.length);

const put = await getSignedUrl(s3, new PutObjectCommand({ Bucket, Key: 'signed', Metadata: { place: 'rome' } }));
assert.equal((await fetch(put, { method: 'PUT', body: 'by a page' })).status, 200);
assert.equal((await s3.send(new HeadObjectCommand({ Bucket, Key: 'signed' }))).Metadata.place, 'rome');
const get = await getSignedUrl(s3, new GetObjectCommand({ Bucket, Key: 'signed' }));
assert.equal(await (await fetch(get)).text(), 'by a page');

const listed = await s3.send(new ListObjectsV2Command({ Bucket }));
const Objects = listed.Contents.map(({ Key }) => ({ Key }));
assert.equal(Objects.length, 3);
await s3.send(new DeleteObjectsCommand({ Bucket, Delete: { Objects } }));
await s3.send(new DeleteBucketCommand({ Bucket }));
