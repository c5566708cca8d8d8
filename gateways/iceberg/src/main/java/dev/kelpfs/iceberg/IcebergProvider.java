package dev.kelpfs.iceberg;

import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.access.Callers;
import dev.kelpfs.iceberg.access.TableAccess;
import dev.kelpfs.iceberg.aws.S3TablesApi;
import dev.kelpfs.iceberg.rest.RestCatalog;
import dev.kelpfs.iceberg.table.Maintenance;
import dev.kelpfs.iceberg.table.MetadataFiles;
import dev.kelpfs.iceberg.table.Tables;
import dev.kelpfs.iceberg.table.Views;
import dev.kelpfs.s3.monitoring.RequestContext;
import dev.kelpfs.s3.table.TableContext;
import dev.kelpfs.s3.table.TableService;
import java.io.IOException;

/** Assembles the table service of an S3 gateway. */
public final class IcebergProvider implements TableService.Provider {
    /** Called by {@link java.util.ServiceLoader}. */
    public IcebergProvider() {}

    @Override
    public TableService open(TableContext context) {
        MetadataFiles files = new MetadataFiles(context);
        Tables tables = new Tables(context.catalog(), files);
        Callers callers = new Callers(context);
        TableAccess access = new TableAccess(context);
        RestCatalog rest = new RestCatalog(context, callers, access, tables, new Views(context.catalog(), files));
        S3TablesApi aws = new S3TablesApi(context, callers, access, tables);
        Maintenance maintenance = new Maintenance(
                context.catalog(),
                tables,
                files,
                context.clock(),
                context.settings().maintenanceInterval());
        return new TableService() {
            @Override
            public Response catalog(RequestContext exchange) {
                return rest.handle(exchange);
            }

            @Override
            public Response s3Tables(RequestContext exchange) {
                return aws.handle(exchange);
            }

            @Override
            public void maintain() throws IOException {
                maintenance.run();
            }
        };
    }
}
