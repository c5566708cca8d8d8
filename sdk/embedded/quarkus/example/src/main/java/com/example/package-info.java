/**
 * A Quarkus application that stores photos in S3. In its tests, Kelp runs in-process and configures the storage
 * endpoint.
 */
package com.example;
