#!/bin/sh
# minio-go 7.0.91 (S3 client for Go, used by mc): S3 may return 200 before a long copy finishes and then report a failure in the body.
# CopyObject decodes the body without checking its root element, so an <Error> becomes a success without an ETag, and an application that is
# moving the object then deletes the source. CompleteMultipartUpload in the same library does check. Applications must verify that
# UploadInfo.ETag is not empty.
#
# Seen: CopyObject: error <nil>, ETag ""
# Needs Go. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat > main.go <<'GO'
package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
)

// What the API reference of CopyObject calls an error that is embedded in the 200 OK response.
const failure = `<?xml version="1.0" encoding="UTF-8"?>
<Error><Code>InternalError</Code><Message>We encountered an internal error. Please try again.</Message></Error>`

func main() {
	server := httptest.NewServer(http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		response.Header().Set("Content-Type", "application/xml")
		io.WriteString(response, failure)
	}))
	defer server.Close()
	client, err := minio.New(strings.TrimPrefix(server.URL, "http://"), &minio.Options{
		Creds: credentials.NewStaticV4("key", "secret", ""), Region: "us-east-1"})
	if err != nil {
		panic(err)
	}
	copied, err := client.CopyObject(context.Background(),
		minio.CopyDestOptions{Bucket: "pictures", Object: "new"}, minio.CopySrcOptions{Bucket: "pictures", Object: "old"})
	fmt.Printf("CopyObject: error %v, ETag %q\n", err, copied.ETag)
	if err != nil || copied.ETag != "" {
		os.Exit(1)
	}
}
GO
go mod init copies >go.log 2>&1
go get github.com/minio/minio-go/v7@v7.0.91 >>go.log 2>&1 || { cat go.log; exit 1; }
go run .
