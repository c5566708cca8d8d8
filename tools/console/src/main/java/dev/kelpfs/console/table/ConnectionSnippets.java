package dev.kelpfs.console.table;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;

/** The settings with which engines connect to a table bucket. Source: docs/tables.md, Engines. */
final class ConnectionSnippets {
    private ConnectionSnippets() {}

    /** Returns the snippets by engine. They have placeholders for an access key. */
    static Map<String, String> of(URI s3, int catalogPort, String bucket) {
        Map<String, String> snippets = new LinkedHashMap<>();
        snippets.put("DuckDB", """
                ATTACH '{bucket}' AS lake (TYPE iceberg, ENDPOINT '{uri}',
                    CLIENT_ID 'KEY', CLIENT_SECRET 'SECRET');""");
        snippets.put("PyIceberg", """
                from pyiceberg.catalog.rest import RestCatalog
                catalog = RestCatalog("lake", uri="{uri}",
                    warehouse="{bucket}", credential="KEY:SECRET")""");
        snippets.put("Spark", """
                spark.sql.catalog.lake=org.apache.iceberg.spark.SparkCatalog
                spark.sql.catalog.lake.type=rest
                spark.sql.catalog.lake.uri={uri}
                spark.sql.catalog.lake.warehouse={bucket}
                spark.sql.catalog.lake.credential=KEY:SECRET""");
        snippets.put("Trino", """
                connector.name=iceberg
                iceberg.catalog.type=rest
                iceberg.rest-catalog.uri={uri}
                iceberg.rest-catalog.warehouse={bucket}
                iceberg.rest-catalog.security=OAUTH2
                iceberg.rest-catalog.oauth2.credential=KEY:SECRET
                iceberg.rest-catalog.vended-credentials-enabled=true
                fs.native-s3.enabled=true
                s3.endpoint={s3}
                s3.region=us-east-1
                s3.path-style-access=true""");
        String uri = s3.getScheme() + "://" + s3.getHost() + ":" + catalogPort;
        snippets.replaceAll((engine, text) ->
                text.replace("{uri}", uri).replace("{s3}", s3.toString()).replace("{bucket}", bucket));
        return snippets;
    }
}
