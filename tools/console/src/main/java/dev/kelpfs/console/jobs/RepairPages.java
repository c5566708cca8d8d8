package dev.kelpfs.console.jobs;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.health.MasterReports;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.PostponeRepair;
import gg.jte.Content;
import java.io.IOException;
import java.util.function.Supplier;

/** Shows the masters' automatic repairs and lets users control them. */
public final class RepairPages {
    /** How long a canceled repair is postponed before it restarts. */
    private static final int POSTPONE_SECONDS = 3600;

    private static final int MEBI_SHIFT = 20;
    private static final long MAX_MEBIBYTES = 1 << 20;
    private static final long MAX_VOLUME_ID = 0xffff_ffffL;

    private final MasterRpc masters;
    private final Supplier<MasterReports> health;
    private final Runnable changed;

    /**
     * Creates the pages.
     *
     * @param changed called when the state behind {@code health} becomes stale
     */
    public RepairPages(MasterRpc masters, Supplier<MasterReports> health, Runnable changed) {
        this.masters = masters;
        this.health = health;
        this.changed = changed;
    }

    /** Returns the target page of the repair control forms. */
    public Page changes() {
        return Page.of("repairs-change", Permission.REPAIR, this::change);
    }

    /** Renders the automatic repairs section of the Repairs page. */
    public Content section(LoginSession session) {
        return TEMPLATES.jobsRepairs(new RepairTable(health.get()), session.may(Permission.REPAIR));
    }

    private Response change(PageContext context) throws IOException {
        ChangeRepairsRequest.Builder request =
                ChangeRepairsRequest.newBuilder().setBy(context.session().user());
        String change = context.required("change");
        String command = "cluster.repairs -" + change;
        switch (change) {
            case "pause", "resume" -> request.setPaused(change.equals("pause"));
            case "first", "cancel" -> {
                long volume = number(context, "volume", MAX_VOLUME_ID);
                command += "=" + volume;
                if (change.equals("first")) request.setFirst((int) volume);
                else
                    request.setPostpone(PostponeRepair.newBuilder()
                            .setVolumeId((int) volume)
                            .setSeconds(POSTPONE_SECONDS));
            }
            case "MBps" -> {
                long speed = number(context, "speed", MAX_MEBIBYTES);
                command += "=" + speed;
                request.setBytesPerSecond(speed << MEBI_SHIFT);
            }
            default -> throw new HttpException(400, "unknown repair action: " + change);
        }
        context.audit(command);
        try {
            String result = masters.changeRepairs(request.build());
            return context.done(
                    Character.toUpperCase(result.charAt(0)) + result.substring(1) + " (" + command + ")", "repairs");
        } catch (ServerCallException e) {
            throw new HttpException(409, String.valueOf(e.getMessage()));
        } finally {
            changed.run();
        }
    }

    private static long number(PageContext context, String field, long max) throws IOException {
        String text = context.required(field);
        if (text.matches("[0-9]{1,10}") && Long.parseLong(text) <= max) return Long.parseLong(text);
        throw new HttpException(400, field + " must be a number no greater than " + max + ", got " + text);
    }
}
