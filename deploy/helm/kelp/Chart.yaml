apiVersion: v2
name: kelp
description: A highly available S3 object store and ReadWriteMany file system
type: application
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.30.0-0"
keywords: [s3, object-storage, csi]
annotations:
  artifacthub.io/license: Apache-2.0
