/** Connects Spring Boot S3 clients to an embedded Kelp. */
package dev.kelpfs.spring;
