site_name: Parley
site_description: Digital twins that negotiate for the people they represent
site_dir: out/docs
strict: true

theme:
  name: material
  font: false
  features: [navigation.sections, content.code.copy]

validation:
  omitted_files: warn
  unrecognized_links: warn
  anchors: warn

markdown_extensions:
  - admonition
  - pymdownx.superfences
  - pymdownx.snippets:
      check_paths: true
  - toc:
      permalink: true

nav:
  - Overview: index.md
  - Tutorial: tutorial.md
  - A whole debate: example-debate.md
  - How-to guides:
      - how-to/install.md
      - how-to/connect-an-llm.md
      - how-to/import-data.md
      - how-to/import-years-of-history.md
      - how-to/connect-calendars.md
      - how-to/correct-your-twin.md
      - how-to/get-advice.md
      - how-to/project-context.md
      - how-to/project-conversation.md
      - how-to/plan-with-twins.md
      - how-to/notifications.md
      - how-to/manage-data.md
      - how-to/deploy.md
      - how-to/invite-people.md
      - how-to/sign-in.md
      - how-to/manage-accounts.md
      - how-to/monitor.md
      - how-to/plan-tasks.md
      - how-to/use-the-library.md
      - how-to/run-a-study.md
      - how-to/add-a-voting-rule.md
  - Reference:
      - reference/api.md
      - reference/cli.md
      - reference/settings.md
      - reference/profile.md
      - reference/chat.md
      - reference/rooms.md
      - reference/lifecycle.md
      - reference/judgement.md
      - reference/counting.md
      - reference/asking.md
      - reference/vetoes.md
      - reference/conflicts.md
      - reference/bookings.md
      - reference/times.md
      - reference/debate.md
      - reference/decision-graph.md
      - Hard constraints: reference/constraints.md
      - reference/privacy.md
      - reference/roles.md
      - reference/offline.md
      - reference/text-queue.md
      - reference/formats.md
      - reference/integrations.md
      - reference/studies.md
      - reference/scenario.md
      - reference/failures.md
      - reference/results.md
      - reference/architecture.md
      - reference/requirements.md
      - reference/journal.md
      - reference/glossary.md
  - Decisions:
      - decisions/event-sourcing.md
      - decisions/virtual-actors.md
      - decisions/public-apis.md
      - Only closing decides: decisions/lifecycle.md
      - Provisional results: decisions/provisional-results.md
      - decisions/voting.md
      - decisions/solver.md
      - decisions/retrieval.md
      - decisions/erasure.md
      - decisions/web-page.md
