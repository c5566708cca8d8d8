# Nightly K8up backup of a namespace's volumes to a Kelp bucket. "kelp-s3" is the Service of a Helm release named kelp;
# from another namespace, use kelp-s3.NAMESPACE. docs/kubernetes.md shows how to declare the bucket and the user.
apiVersion: v1
kind: Secret
metadata:
  name: kelp-backup
type: Opaque
stringData:
  access_key_id: kelp
  secret_access_key: change-me
  # Encrypts the backups. They cannot be restored without it, so keep a copy elsewhere.
  repositoryPassword: change-me-too
---
apiVersion: k8up.io/v1
kind: Schedule
metadata:
  name: kelp-backup
spec:
  backend:
    repoPasswordSecretRef:
      name: kelp-backup
      key: repositoryPassword
    s3:
      endpoint: http://kelp-s3:8333
      bucket: backups
      accessKeyIDSecretRef:
        name: kelp-backup
        key: access_key_id
      secretAccessKeySecretRef:
        name: kelp-backup
        key: secret_access_key
  backup:
    schedule: "@daily-random"
    failedJobsHistoryLimit: 2
    successfulJobsHistoryLimit: 2
  check:
    schedule: "@weekly-random"
  prune:
    schedule: "@weekly-random"
    retention:
      keepDaily: 14
      keepMonthly: 12
