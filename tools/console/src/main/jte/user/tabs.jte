@param String current
<nav class="tabs" aria-label="Identities">
  <ul>
    @template.part.tab("Users", "users", current.equals("users"))
    @template.part.tab("Groups", "groups", current.equals("groups"))
    @template.part.tab("Policies", "policies", current.equals("policies"))
    @template.part.tab("Console sessions", "sessions", current.equals("sessions"))
  </ul>
</nav>
