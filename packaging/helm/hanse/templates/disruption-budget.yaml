# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
{{- if .Values.disruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "hanse.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ include "hanse.evictions" . }}
  selector:
    matchLabels: {{- include "hanse.selector" . | nindent 6 }}
{{- end }}
