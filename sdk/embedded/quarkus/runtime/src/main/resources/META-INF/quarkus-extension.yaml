name: "Kelp"
description: "An S3 endpoint in dev mode and in tests"
metadata:
  keywords: ["s3", "kelp"]
