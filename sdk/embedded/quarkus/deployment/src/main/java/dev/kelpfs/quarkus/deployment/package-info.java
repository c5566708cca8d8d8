/** Runs Kelp in Quarkus dev mode and in Quarkus tests. */
package dev.kelpfs.quarkus.deployment;
