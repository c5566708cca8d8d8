@import dev.kelpfs.console.page.Icon
@template.part.empty(Icon.LOCKED, "You do not have permission to view this setting.")
