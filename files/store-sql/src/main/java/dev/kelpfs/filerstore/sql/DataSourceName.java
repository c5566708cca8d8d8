package dev.kelpfs.filerstore.sql;

import dev.kelpfs.core.config.ConfigurationException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A MySQL address in the Go driver's format, {@code user:password@tcp(host:port)/database?tls=true}. Other query
 * parameters are specific to that driver and are ignored.
 *
 * <p>Source: https://github.com/go-sql-driver/mysql#dsn-data-source-name
 *
 * @param tls the value of the {@code tls} parameter, or empty if absent
 */
record DataSourceName(String user, String password, String host, int port, String database, String tls) {
    private static final Pattern FORM = Pattern.compile("(?:(.*)@)?(?:tcp)?(?:\\((.*)\\))?/([^/?]*)(?:\\?(.*))?");
    private static final Pattern TLS = Pattern.compile("(?:^|&)tls=([^&]*)");
    private static final Pattern PORT = Pattern.compile(":([0-9]{1,5})$");
    private static final int DEFAULT_PORT = 3306;

    /** Parses a DSN. Error messages do not quote the input, because it contains a password. */
    static DataSourceName parse(String text) throws ConfigurationException {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw new ConfigurationException(
                    "dsn must look like user:password@tcp(host:3306)/database; only tcp is supported");
        }
        String account = Optional.ofNullable(form.group(1)).orElse("");
        int colon = account.indexOf(':');
        String address = Optional.ofNullable(form.group(2)).orElse("127.0.0.1");
        Matcher port = PORT.matcher(address);
        boolean hasPort = port.find();
        Matcher tls = TLS.matcher(Optional.ofNullable(form.group(4)).orElse(""));
        return new DataSourceName(
                colon < 0 ? account : account.substring(0, colon),
                colon < 0 ? "" : account.substring(colon + 1),
                hasPort ? address.substring(0, port.start()) : address,
                hasPort ? Integer.parseInt(port.group(1)) : DEFAULT_PORT,
                form.group(3),
                tls.find() ? tls.group(1) : "");
    }
}
