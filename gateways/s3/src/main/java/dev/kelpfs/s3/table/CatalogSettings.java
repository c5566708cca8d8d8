package dev.kelpfs.s3.table;

import java.time.Duration;
import java.util.List;

/**
 * The settings of the Iceberg REST catalog.
 *
 * @param role the name or ARN of a role that limits vended credentials; empty for none
 * @param credentialLifetime how long vended credentials and OAuth2 tokens are valid
 * @param defaultBucket the table bucket for requests that name none; empty to use the first one that is created at startup
 * @param maintenanceInterval the time between two maintenance runs of a table; zero for no maintenance
 */
public record CatalogSettings(
        String role, Duration credentialLifetime, String defaultBucket, Duration maintenanceInterval) {
    /** Returns these settings with a default bucket, given the table buckets that are created at startup. */
    public CatalogSettings resolve(List<String> created) {
        if (!defaultBucket.isEmpty()) return this;
        return new CatalogSettings(
                role, credentialLifetime, created.isEmpty() ? "warehouse" : created.getFirst(), maintenanceInterval);
    }
}
