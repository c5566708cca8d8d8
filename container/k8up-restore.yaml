# Restores the latest backup from k8up-backup.yaml into a volume. Create the claim "restored" first.
apiVersion: k8up.io/v1
kind: Restore
metadata:
  name: kelp-restore
spec:
  # To restore an older snapshot, set its id from "kubectl get snapshots".
  # snapshot: 1a2b3c4d
  restoreMethod:
    folder:
      claimName: restored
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
